package dev.seedlog.sim.driver;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.warmup.ClassWarmUp;
import dev.seedlog.env.event.Subject;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.scenario.Scenario;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the operations of a simulated cluster, and the oracle that checks the cluster when it is closed. */
class SimulatedClusterTest {

    private static final String OFFSETS = "__consumer_offsets";
    private static final TopicPartition WRITTEN = new TopicPartition("class-warm-up", 0);

    private static void assertSays(ClusterFailure failure, String... parts) {
        for (String part : parts) {
            assertTrue(failure.getMessage().contains(part), () -> part + " is not in\n" + failure.getMessage());
        }
    }

    /** A broker with a committed record that no recorded client has written. */
    private static SimulatedCluster withCommittedOffset() {
        SimulatedCluster cluster = simulated(1)
                .config("offsets.topic.num.partitions", "1")
                .topic("orders", 1, 1)
                .start();
        Scenario.on(cluster).commit("readers", "orders-0", 5).expectAcked();
        // The oracle reads committed records shortly after the commit.
        cluster.runFor(Duration.ofSeconds(1));
        return cluster;
    }

    @Test
    void aKilledLeaderLeavesTheIsrAndIsBackInTheEnd() {
        SimulatedCluster closed;
        try (var cluster = ClusterDriver.simulated(7).brokers(3).topic("orders", 6, 3).start()) {
            var leader = cluster.leaderOf("orders", 0).kill();
            cluster.awaitUntil(() -> !cluster.isrOf("orders", 0).contains(leader.id()));
            assertNotEquals(leader, cluster.leaderOf("orders", 0));
            assertTrue(cluster.followersOf("orders", 0).contains(leader));
            closed = cluster;
        }
        assertEquals(List.of(1, 2, 3), closed.isrOf("orders", 0));
    }

    @Test
    void nodesAreFoundByTheirRoles() {
        try (var cluster = simulated(2)
                .controllers(3)
                .brokers(2)
                .config("offsets.topic.num.partitions", "2")
                .topic(TopicSpec.named("orders").replicas(5, 4))
                .start()) {
            assertEquals("node-4:9092,node-5:9092", cluster.bootstrapServers());
            assertEquals(5, cluster.leaderOf("orders", 0).id());
            assertNotEquals(cluster.coordinatorOf("a"), cluster.coordinatorOf("b"));
            var controller = cluster.activeController().pause();
            assertNotEquals(controller, cluster.activeController());
            assertThrows(IllegalArgumentException.class, () -> cluster.node(6));
        }
    }

    @Test
    void anIsolatedBrokerServesAgainWhenItIsHealed() {
        try (var cluster = simulated(3).controllers(1).brokers(1).start()) {
            var broker = cluster.node(2).isolate();
            cluster.awaitUntil(() -> !broker.isServing());
            broker.heal().awaitServing();
        }
    }

    @Test
    void aChangedSettingTakesEffectAtTheNextStart() {
        try (var cluster = simulated(4).config("broker.rack", "rack-{id}").start()) {
            var broker = cluster.node(1).config("broker.rack", "moved");
            assertEquals("rack-1", cluster.metadata().cluster().broker(1).rack());
            broker.restart();
            assertEquals("moved", cluster.metadata().cluster().broker(1).rack());
        }
    }

    @Test
    void aFailurePrintsTheSeedAndTheLatestEvents() {
        try (var cluster = simulated(5).start()) {
            cluster.createTopic("many-events", 100, 1);
            cluster.node(1).kill();
            assertSays(
                    assertThrows(ClusterFailure.class, () -> cluster.leaderOf("orders", 0)),
                    "expected: orders-0 has a leader that is serving requests, within 60 s",
                    "actual: the partition does not exist",
                    "seed 5",
                    "broker      started",
                    "broker      killed");
        }
    }

    @Test
    void theNemesisInjectsTheFaultsOfATestAndRestartsTheNodes() {
        try (var cluster = simulated(5).brokers(3).topic("orders", 1, 3)
                .faults("kill the leader of orders-0 at 20 s for 3 s").start()) {
            var leader = cluster.leaderOf("orders", 0);
            cluster.awaitUntil(() -> !leader.isRunning());
            assertEquals(20, cluster.nowNanos() / 1_000_000_000);
            leader.awaitServing();
        }
    }

    @Test
    void anExitThatNoFaultExcusesIsTheFirstViolationAtItsOwnTime() {
        SimulatedCluster cluster = simulated(5).topic("orders", 1, 1).faults("kill node 1 at 2 s for 1 s").start();
        cluster.node(1).config("node.id", "2").applyConfig();

        Violation first = cluster.resultOf(() -> cluster.runFor(Duration.ofSeconds(15))).violations().get(0);

        assertEquals("node-exit", first.kind());
        assertEquals(Scope.of(Subject.node("broker")), first.scope());
        assertEquals(3, first.nanos() / 1_000_000_000);
    }

    @Test
    void aFaultThatMissesFailsTheTest() {
        SimulatedCluster cluster = simulated(5).faults("kill node 1 at 20 s for 1 s").start();

        assertSays(assertThrows(ClusterFailure.class, cluster::close), "each fault hits", "kill node 1 at 20 s");
    }

    @Test
    void aHotLoopFailsTheTest() {
        try (var cluster = simulated(5).start()) {
            spin(cluster.world());
            assertSays(assertThrows(ClusterFailure.class, () -> cluster.runFor(Duration.ofSeconds(6))), "hot loop");
        }
    }

    private static void spin(SimWorld world) {
        world.in(100_000, () -> spin(world));
    }

    @Test
    void aRejectedTopicFailsWithTheBrokersReason() {
        try (var cluster = simulated(6).start()) {
            assertSays(
                    assertThrows(ClusterFailure.class, () -> cluster.createTopic("orders", 1, 2)),
                    "INVALID_REPLICATION_FACTOR");
        }
    }

    @Test
    void aScenarioExplainsAnUnknownNodeAndAMissingTopic() {
        try (var t = Scenario.on(simulated(6).topic("orders", 1, 1))) {
            String noNode = assertThrows(IllegalArgumentException.class, () -> t.node(9)).getMessage();
            assertEquals("there is no node 9, only [node 1]", noNode);
            String noTopic = assertThrows(IllegalStateException.class, () -> t.producer().send(1)).getMessage();
            assertTrue(noTopic.contains("Scenario.topic"), noTopic);
        }
    }

    @Test
    void anExitFailsTheTestUnlessItIsAwaited() {
        try (var cluster = simulated(7).build()) {
            cluster.node(1).disk().setCapacity(0);
            assertTrue(cluster.node(1).start().awaitExit().exitReason().contains("/data"));
            cluster.node(1).start();
            assertSays(
                    assertThrows(ClusterFailure.class, () -> cluster.runFor(Duration.ofSeconds(1))),
                    "expected: node 1 runs",
                    "it exited");
        }
    }

    @Test
    void closingEndsTheFaultsOfADisk() {
        SimulatedCluster cluster = withCommittedOffset();
        cluster.node(1).allowExit().disk().faults().failWrites(1_000);
        cluster.runFor(Duration.ofSeconds(2));
        assertFalse(cluster.node(1).isRunning());
        cluster.close();
        assertTrue(cluster.node(1).isServing());
    }

    @Test
    void aNodeThatCannotStartAgainFailsTheTestUnlessItIsRetired() {
        SimulatedCluster cluster = simulated(8).start();
        cluster.node(1).stop().config("node.id", "2");
        assertSays(assertThrows(ClusterFailure.class, cluster::close), "expected: node 1 runs");

        try (var other = simulated(8).start()) {
            other.node(1).stop().config("node.id", "2").retire();
        }
    }

    @Test
    void aLostRecordFailsTheTestUnlessDataLossIsAllowed() {
        SimulatedCluster cluster = withCommittedOffset();
        loseOffsets(cluster);
        assertSays(assertThrows(ClusterFailure.class, cluster::close), "replicas-differ", "is missing offset 0");

        try (var other = withCommittedOffset().allowDataLoss()) {
            loseOffsets(other);
        }
    }

    private static void loseOffsets(SimulatedCluster cluster) {
        cluster.node(1).kill().disk().empty("/data/" + OFFSETS + "-0/00000000000000000000.log");
    }

    @Test
    void aRecordThatIsLostUnderARunningLeaderIsFoundInTheEnd() {
        SimulatedCluster cluster = withCommittedOffset();
        cluster.node(1).disk().empty("/data/" + OFFSETS + "-0/00000000000000000000.log");
        assertSays(assertThrows(ClusterFailure.class, cluster::close), "replicas-differ", "is missing offset 0");
    }

    @Test
    void aReplicaThatNeverCatchesUpFailsTheTestUnlessItsTopicMayBeUnavailable() {
        assertSays(assertThrows(ClusterFailure.class, withDeafFollower()::close), "recovers", "orders-0 is missing");
        withDeafFollower().allowUnavailable("orders").close();
    }

    private static SimulatedCluster withDeafFollower() {
        SimulatedCluster cluster = simulated(9)
                .controllers(1)
                .brokers(2)
                .config("replica.lag.time.max.ms", "2000")
                .brokerConfig("listeners", "PLAINTEXT://:9092,INTERNAL://:9095")
                .brokerConfig("listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .brokerConfig("inter.broker.listener.name", "INTERNAL")
                .brokerConfig("advertised.listeners", "PLAINTEXT://node-{id}:9092,INTERNAL://node-{id}:1")
                .topic(TopicSpec.named("orders").replicas(2, 3))
                .start();
        cluster.node(3).restart();
        return cluster;
    }

    @Test
    void aPowerCutAllowsDataLossOnlyIfItExceedsTheFaultBudget() {
        for (int minIsr : List.of(1, 2)) {
            try (var cluster = simulated(10).brokers(3).config("min.insync.replicas", "" + minIsr)
                    .topic("orders", 1, 3).start()) {
                cluster.leaderOf("orders", 0).powerCut();
                assertEquals(minIsr == 1, cluster.oracle().recorder().isBeyondBudget());
            }
        }
    }

    @Test
    void deletedRecordsFailTheTestUnlessTheirDeletionIsAllowed() {
        assertSays(assertThrows(ClusterFailure.class, deleteRecords(simulated(11).start())::close),
                "deleted-too-early");
        deleteRecords(simulated(11).start().allowDeleteRecords(WRITTEN.topic())).close();
    }

    @Test
    void theRetentionOfABrokerMayDeleteRecords() {
        try (var cluster = simulated(12).config("log.retention.ms", "10000")
                .config("log.retention.check.interval.ms", "500").start()) {
            writeRecords(cluster);
            cluster.awaitUntil(() -> cluster.call(RecordCalls.offset(WRITTEN, RecordCalls.EARLIEST)).value() > 0);
        }
    }

    private static SimulatedCluster deleteRecords(SimulatedCluster cluster) {
        writeRecords(cluster);
        assertTrue(cluster.call(RecordCalls.deleteBefore(WRITTEN, 1)).isOk());
        return cluster;
    }

    private static void writeRecords(SimulatedCluster cluster) {
        List<Boolean> ends = new ArrayList<>();
        cluster.startClient("writer", new ClassWarmUp(cluster.node(1).address(), CodecInstances.pureJava(), ends::add));
        cluster.awaitUntil(() -> ends.contains(true));
    }
}
