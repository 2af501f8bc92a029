package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.OpenMode;
import dev.seedlog.node.ToolShard;
import dev.seedlog.quorum.QuorumObserver;
import dev.seedlog.simworld.SimOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that waits during its start reports the reason and a remedy. */
class StartupReportsTest {

    private static final long SECOND = SimCluster.SECOND;
    private static final String BOTH = SimCluster.BOTH;

    private final Reports reports = new Reports();

    /** The reported reasons why a node is still starting. */
    private static final class Reports implements QuorumObserver {
        private final List<String> said = new ArrayList<>();

        @Override
        public void startWaits(int nodeId, String what) {
            said.add(what);
        }
    }

    private static SimCluster cluster(long seed, String... roles) {
        return new SimCluster(seed, SimOptions.calm(), roles);
    }

    private void assertSays(SimCluster cluster, String... parts) {
        cluster.world.runFor(4 * SECOND);
        assertEquals(List.of(), reports.said);
        cluster.world.runFor(2 * SECOND);
        assertEquals(1, reports.said.size());
        cluster.world.runFor(60 * SECOND);
        assertEquals(2, reports.said.size());
        for (String part : parts) {
            assertTrue(reports.said.get(1).contains(part), reports.said.get(1));
        }
    }

    @Test
    void reportsTheControllersThatABrokerCannotReach() {
        SimCluster cluster = cluster(1, "controller", "controller", "broker");
        cluster.start(cluster.member(3), reports);
        assertSays(cluster, "returns the cluster id", "node1:9093 (REJECTED)", "node2:9093 (REJECTED)");
    }

    @Test
    void reportsTheVotersMissingForAMajority() {
        SimCluster cluster = cluster(2, "controller", "controller", "controller");
        cluster.format(cluster.member(2), false);
        cluster.start(cluster.member(2), reports);
        assertSays(cluster, "elect a leader", "1@node1:9093, 2@node2:9093, 3@node3:9093",
                "without a connection: node1:9093 (REJECTED), node3:9093 (REJECTED)");
    }

    @Test
    void reportsTheErrorOfARejectedRegistration() {
        SimCluster cluster = cluster(3, "controller", "broker").with("initial.broker.registration.timeout.ms",
                "600000").start().awaitReady();
        cluster.start(cluster.addTwinOf(cluster.member(2)), reports);
        assertSays(cluster, "register broker 2", "DUPLICATE_BROKER_REGISTRATION", "controller 1 at node1:9093");
    }

    @Test
    void reportsAMissingActiveController() {
        SimCluster cluster = cluster(4, "controller", "broker").start().awaitReady();
        cluster.member(2).machine().kill();
        cluster.member(1).machine().kill();
        cluster.start(cluster.member(2), reports);
        assertSays(cluster, "node1:9093");
    }

    @Test
    void reportsTheCurrentStateOnASlowDisk() {
        SimOptions options = SimOptions.calm();
        SimOptions.DiskOptions disk = options.disk();
        SimCluster cluster = new SimCluster(8, options.withDisk(new SimOptions.DiskOptions(7 * SECOND, 7 * SECOND, 0,
                disk.capacityBytes())), BOTH).with("controller.quorum.election.timeout.ms", "60000")
                .with("initial.broker.registration.timeout.ms", "600000").with("broker.session.timeout.ms", "60000")
                .with("controller.quorum.voters", null);
        cluster.start(cluster.member(1), reports);
        cluster.world.runFor(200 * SECOND);
        cluster.createTopic(cluster.member(1), "orders");
        // A leftover file makes the recovery of this log wait for a flush.
        cluster.member(1).machine().kill();
        cluster.member(1).machine().start(1, (env, control) -> new ToolShard(() -> {
            env.disk().open("/data/orders-0/00000000000000000000.log.deleted", OpenMode.CREATE).close();
            control.stopped();
        }));
        cluster.await("the file exists", () -> !cluster.member(1).machine().running());
        cluster.start(cluster.member(1), reports);
        cluster.world.runFor(200 * SECOND);
        for (String part : List.of("opening a log directory writes: /data", "first metadata of this cluster",
                "the metadata quorum has committed", "unfence broker 1", "logs to be loaded")) {
            assertTrue(reports.said.stream().anyMatch(each -> each.contains(part)), reports.said::toString);
        }
    }

    @Test
    void aServingNodeReportsNothing() {
        SimCluster cluster = cluster(5, BOTH).with("controller.quorum.voters", null);
        cluster.start(cluster.member(1), reports);
        cluster.awaitReady();
        cluster.world.runFor(200 * SECOND);
        assertEquals(List.of(), reports.said);
    }

    @Test
    void theOnlyVoterStartsWithoutItsVotersSetting() {
        SimCluster cluster = cluster(6, BOTH).start().awaitReady();
        cluster.createTopic(cluster.member(1), "orders");
        cluster.member(1).machine().kill();
        cluster.with("controller.quorum.voters", null);
        for (int starts = 0; starts < 2; starts++) {
            cluster.start(cluster.member(1));
            cluster.awaitReady();
            cluster.awaitSeen("orders");
            cluster.member(1).machine().kill();
        }
        assertTrue(cluster.member(1).isController());
    }

    @Test
    void reportsAMissingVotersSetting() {
        SimCluster cluster = cluster(7, BOTH, BOTH, BOTH).start().awaitReady();
        cluster.member(2).machine().kill();
        cluster.with("controller.quorum.voters", null);
        cluster.start(cluster.member(2));
        cluster.await("it ends", () -> !cluster.member(2).machine().running());
        String why = cluster.member(2).machine().fatalReason();
        assertTrue(why.startsWith("controller.quorum.voters is not set"), why);
        assertTrue(why.endsWith("[1, 2, 3]"), why);
        assertFalse(why.contains("\n"));
    }
}
