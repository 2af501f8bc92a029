package dev.seedlog.specs.cluster.operations;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.OpenMode;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.node.tool.ToolShard;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.SimOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that waits during its start reports the reason and a remedy. */
class StartupReportsTest {

    private static final long SECOND = Nanos.ofSeconds(1);

    /** The reported reasons why a node is still starting. */
    private final List<String> reports = new ArrayList<>();

    private void startAndCollectReports(SimulatedCluster cluster, SimulatedNode node) {
        cluster.observe(new QuorumObserver() {
            @Override
            public void startWaits(int nodeId, String what) {
                reports.add(what);
            }
        });
        node.start();
    }

    private void assertSays(SimulatedCluster cluster, String... parts) {
        cluster.runFor(Duration.ofSeconds(4));
        assertEquals(List.of(), reports);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(1, reports.size());
        cluster.runFor(Duration.ofSeconds(60));
        assertEquals(2, reports.size());
        for (String part : parts) {
            assertTrue(reports.get(1).contains(part), reports.get(1));
        }
    }

    @Test
    void reportsTheControllersThatABrokerCannotReach() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(2).brokers(1).build()) {
            startAndCollectReports(cluster, cluster.node(3));
            assertSays(cluster, "returns the cluster id", "node-1:9093 (REFUSED)", "node-2:9093 (REFUSED)");
        }
    }

    @Test
    void reportsTheVotersMissingForAMajority() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(2).roles("controller", "controller", "controller").build()) {
            cluster.node(2).format();
            startAndCollectReports(cluster, cluster.node(2));
            assertSays(cluster, "elect a leader", "1@node-1:9093, 2@node-2:9093, 3@node-3:9093",
                    "not connected to: node-1:9093 (REFUSED), node-3:9093 (REFUSED)");
        }
    }

    @Test
    void reportsTheErrorOfARejectedRegistration() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(3).controllers(1).brokers(1).config("initial.broker.registration.timeout.ms",
                        "600000").start()) {
            SimulatedNode twin = cluster.addTwinOf(cluster.node(2));
            startAndCollectReports(cluster, twin);
            assertSays(cluster, "register broker 2", "DUPLICATE_BROKER_REGISTRATION", "controller 1 at node-1:9093");
        }
    }

    @Test
    void reportsAMissingActiveController() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(4).controllers(1).brokers(1).start()) {
            cluster.node(2).kill();
            cluster.node(1).kill();
            startAndCollectReports(cluster, cluster.node(2));
            assertSays(cluster, "node-1:9093");
        }
    }

    @Test
    void reportsTheCurrentStateOnASlowDisk() {
        SimOptions calm = SimOptions.calm();
        SimOptions slowDisk =
                calm.withDisk(new SimOptions.DiskOptions(7 * SECOND, 7 * SECOND, 0, calm.disk().capacityBytes()));
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(8).options(slowDisk).config("controller.quorum.election.timeout.ms", "60000")
                        .config("initial.broker.registration.timeout.ms", "600000")
                        .config("broker.session.timeout.ms", "60000").build()) {
            startAndCollectReports(cluster, cluster.node(1));
            cluster.runFor(Duration.ofSeconds(200));
            createTopicThrough(cluster.node(1), "orders");
            // A leftover file makes the recovery of this log wait for a flush.
            cluster.node(1).kill();
            cluster.node(1).run((env, control) -> new ToolShard(() -> {
                env.disk().open("/data/orders-0/00000000000000000000.log.deleted", OpenMode.CREATE).close();
                control.stopped();
            }));

            cluster.node(1).start();
            cluster.runFor(Duration.ofSeconds(200));
            for (String part : List.of("opening a log directory: /data", "initial metadata of this cluster",
                    "the metadata quorum has committed", "unfence broker 1", "logs to be loaded")) {
                assertTrue(reports.stream().anyMatch(each -> each.contains(part)), reports::toString);
            }
        }
    }

    @Test
    void aServingNodeReportsNothing() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(5).build()) {
            startAndCollectReports(cluster, cluster.node(1));
            cluster.awaitServing();
            cluster.runFor(Duration.ofSeconds(200));
            assertEquals(List.of(), reports);
        }
    }

    @Test
    void theOnlyVoterStartsWithoutItsVotersSetting() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(6).config("controller.quorum.voters", "1@broker:9093").build()) {
            cluster.node(1).format(new FormatOptions(cluster.clusterId(), InitialVoters.NONE)).start().awaitServing();
            createTopicThrough(cluster.node(1), "orders");
            cluster.node(1).kill();
            cluster.config("controller.quorum.voters", null);
            for (int starts = 0; starts < 2; starts++) {
                cluster.node(1).start();
                cluster.awaitServing();
                awaitKnownToAllBrokers(cluster, "orders");
                cluster.node(1).kill();
            }
            assertTrue(cluster.node(1).isController());
        }
    }

    @Test
    void reportsAMissingVotersSetting() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(7).brokers(3).start()) {
            cluster.node(2).kill();
            String why = cluster.node(2).config("controller.quorum.voters", null).start().awaitExit().exitReason();
            assertTrue(why.startsWith("controller.quorum.voters is not set"), why);
            assertTrue(why.endsWith("[1, 2, 3]"), why);
            assertFalse(why.contains("\n"));
            cluster.node(2).retire();
        }
    }
}
