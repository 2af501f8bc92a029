package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.StopCheck;
import dev.seedlog.client.admin.StopCost;
import dev.seedlog.client.admin.StopCost.Remainder;
import dev.seedlog.sim.client.TestClients;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rolling restarts that are paced by readiness, as in Kubernetes, or by {@link StopCheck}. */
class RestartScenariosTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** With small fetches, a throttle makes a follower lag for minutes. */
    private static SimulatedCluster.Builder threeBrokers(long seed) {
        return simulated(seed).brokers(3).controllers(1).config("replica.fetch.max.bytes", "500");
    }

    private static AdminResult<StopCost> check(Scenario t, int nodeId) {
        List<AdminResult<StopCost>> results = new ArrayList<>();
        var client = TestClients.start(t.cluster(), "operator", (env, cluster) -> StopCheck.start(env,
                new AdminClient(env, cluster, Nanos.ofSeconds(30)), nodeId, new AdminListener<>() {
                    @Override
                    public void onDone(StopCost cost) {
                        results.add(new AdminResult<>(ErrorCode.NONE, null, cost, true));
                    }

                    @Override
                    public void onFailed(ErrorCode error, String message, boolean certain) {
                        results.add(new AdminResult<>(error, message, null, certain));
                    }
                }));
        t.cluster().awaitUntil("the check ends", () -> !results.isEmpty());
        client.kill();
        return results.get(0);
    }

    private static StopCost costOf(Scenario t, SimulatedNode node) {
        AdminResult<StopCost> result = check(t, node.id());
        assertTrue(result.isOk(), result::toString);
        return result.value();
    }

    private static void awaitReady(Scenario t, SimulatedNode node) {
        t.cluster().awaitUntil(node + " is ready", node::isReady);
    }

    private static void expectReadiness(Scenario t, SimulatedNode node, boolean isReady) {
        t.cluster().assertHolds(Duration.ofSeconds(40), node + (isReady ? " is ready" : " is not ready"),
                () -> node.isReady() == isReady, () -> "the opposite");
    }

    private static void sendBacklog(Scenario t) {
        var producer = t.producer();
        for (int sent = 10; sent <= 200; sent += 10) {
            producer.send(10).expectAcked(sent);
        }
    }

    @Test
    void aRollThatWaitsForReadinessKeepsTheMinimumIsr() {
        try (var t = Scenario.on(simulated(1).brokers(3).shards(2)).topic("orders", partitions(4), minIsr(2))) {
            var producer = t.producer().acksAll().sendEvery(50);
            for (SimulatedNode node : t.nodes()) {
                assertEquals(new StopCost(new TreeMap<>(), Optional.empty()), costOf(t, node));
                node.stop();
                t.runFor(3_000);
                t.cluster().stepUntil(node.start()::isReady);
                t.cluster().metadata().topics().topic("orders").partitions().values()
                        .forEach(partition -> assertEquals(3, partition.isr().size()));
            }
            producer.rest().expectAllAcked();
        }
    }

    /** strimzi-kafka-operator#12649: no time limit ends the wait. */
    @Test
    void aBrokerThatCatchesUpSlowlyHoldsTheRoll() {
        try (var t = Scenario.on(threeBrokers(2)).topic("orders", minIsr(2))) {
            var leader = t.leaderOf("orders-0");
            var next = t.followersOf("orders-0").get(0);
            var slow = t.followersOf("orders-0").get(1);
            awaitReady(t, slow);
            t.operator().throttle("orders", 20);
            t.expect(slow.isolate()).fenced();
            sendBacklog(t);
            slow.heal();
            t.runFor(10_000);
            expectReadiness(t, slow, false);
            assertTrue(slow.isServing() && t.cluster().metadata().cluster().isActive(slow.id()));
            StopCost cost = costOf(t, next);
            assertEquals(Map.of(ORDERS, new Remainder(List.of(leader.id()), List.of(slow.id()), 2)),
                    cost.partitions());
            assertFalse(cost.canStop());
            assertTrue(costOf(t, slow).canStop());

            t.operator().liftThrottle("orders");
            awaitReady(t, slow);
            assertTrue(costOf(t, next).canStop());
        }
    }

    @Test
    void aBrokerWithANewDiskIsReadyWhenItHasItsRecordsAgain() {
        try (var t = Scenario.on(threeBrokers(3)).topic("orders", minIsr(2))) {
            sendBacklog(t);
            var wiped = t.followersOf("orders-0").get(0).loseDisk().format();
            t.operator().throttle("orders", 20);
            wiped.start();
            expectReadiness(t, wiped, false);
            t.operator().liftThrottle("orders");
            awaitReady(t, wiped);
        }
    }

    @Test
    void aFollowerThatLagsLaterStaysReady() {
        try (var t = Scenario.on(threeBrokers(4)).topic("orders", replicas(2), minIsr(1))) {
            var leader = t.leaderOf("orders-0");
            var follower = t.followersOf("orders-0").get(0);
            awaitReady(t, follower);
            follower.isolateFrom(leader);
            t.producer().acksLeader().send(1).expectAcked(1);
            t.expectIsr("orders-0", leader);
            expectReadiness(t, follower, true);
            follower.heal();
        }
    }

    @Test
    void aBrokerWaitsForAPartitionOnlyWhileItHasALeader() {
        try (var t = Scenario.on(threeBrokers(5)).topic("orders", replicas(2), minIsr(1))) {
            var leader = t.leaderOf("orders-0");
            t.operator().throttle("orders", 20);
            var follower = t.followersOf("orders-0").get(0).stop();
            sendBacklog(t);
            leader.stop();
            awaitReady(t, follower.start());
            assertTrue(costOf(t, leader).partitions().isEmpty());

            awaitReady(t, leader.start());
            t.runFor(1_000);
            expectReadiness(t, follower, false);
            t.operator().liftThrottle("orders");
            awaitReady(t, follower);
        }
    }

    @Test
    void aBrokerDoesNotWaitForAReplicaThatIsBeingAdded() {
        try (var t = Scenario.on(threeBrokers(6)).topic("orders", replicas(1))) {
            sendBacklog(t);
            var old = t.leaderOf("orders-0");
            var target = t.cluster().brokers().stream().filter(broker -> broker != old).findFirst().orElseThrow();
            t.operator().throttle("orders", 20).move("orders-0", target);
            awaitReady(t, target.restart());
            t.expectIsr("orders-0", old).operator().liftThrottle("orders");
        }
    }

    @Test
    void aBrokerDoesNotWaitForAReplicaInAnOfflineDirectory() {
        try (var t = Scenario.on(threeBrokers(7).brokerConfig("log.dirs", "/data,/other"))
                .topic("orders", partitions(4), minIsr(2))) {
            var broker = t.cluster().brokers().get(0);
            broker.disk().faults().where(path -> path.startsWith("/other/")).failWrites(1_000);
            t.producer().sendEvery(50).expectProgress(50).rest();
            t.runFor(10_000);
            assertTrue(t.cluster().metadata().topics().topic("orders").partitions().values().stream()
                    .anyMatch(partition -> !partition.isr().containsInt(broker.id())));
            assertTrue(broker.isReady());
            broker.disk().faults().clear();
            broker.restart();
        }
    }

    @Test
    void aClusterThatStartsAsAWholeGetsReady() {
        try (var t = Scenario.on(simulated(8).brokers(3)).topic("orders", partitions(6), minIsr(2))) {
            sendBacklog(t);
            t.nodes().forEach(SimulatedNode::stop);
            t.nodes().forEach(SimulatedNode::start);
            t.cluster().awaitUntil("all are ready", () -> t.nodes().stream().allMatch(SimulatedNode::isReady));
        }
    }

    @Test
    void aControllerIsReadyWhenItHasTheCommittedMetadata() {
        try (var t = Scenario.on(simulated(9).brokers(1).controllers(3))) {
            var voter = t.cluster().controllers().stream().filter(node -> node != t.controller()).findFirst()
                    .orElseThrow().stop();
            t.topic("orders");
            t.cluster().stepUntil(voter.start()::isReady);
            assertTrue(voter.metadata().topics().contains(ORDERS));
        }
    }

    /** strimzi-kafka-operator#2964. */
    @Test
    void aCostThatEachStopHasBlocksNothing() {
        try (var t = Scenario.on(simulated(10).brokers(2).controllers(1)).topic("lone", replicas(1))
                .topic("orders", replicas(2), minIsr(3))) {
            var broker = t.leaderOf("lone-0");
            var other = t.cluster().brokers().stream().filter(each -> each != broker).findFirst().orElseThrow();
            StopCost cost = costOf(t, broker);
            assertEquals(Map.of(new TopicPartition("lone", 0), new Remainder(List.of(), List.of(), 1), ORDERS,
                    new Remainder(List.of(other.id()), List.of(), 2)), cost.partitions());
            assertTrue(cost.canStop());
            StopCost ofVoter = costOf(t, t.controller());
            assertTrue(ofVoter.canStop() && ofVoter.quorum().isPresent());
        }
    }

    @Test
    void aBrokerThatHangsCountsAsDownBeforeItIsFenced() {
        try (var t = Scenario.on(threeBrokers(11).config("broker.session.timeout.ms", "600000"))
                .topic("orders", minIsr(2))) {
            var hung = t.followersOf("orders-0").get(0).pause();
            assertEquals(List.of(hung.id()), costOf(t, t.leaderOf("orders-0")).partitions().get(ORDERS).lagging());
            assertEquals(3, t.cluster().isrOf("orders", 0).size());
            hung.resume();
        }
    }

    @Test
    void aVoterThatHasJustDiedHoldsTheOthers() {
        try (var t = Scenario.on(simulated(12).brokers(1).controllers(3))) {
            var active = t.controller();
            var voters = t.cluster().controllers().stream().filter(node -> node != active).toList();
            assertTrue(costOf(t, active).canStop());
            var dead = voters.get(0).kill();
            StopCost cost = costOf(t, voters.get(1));
            assertEquals(Optional.of(new Remainder(List.of(active.id()), List.of(dead.id()), 2)), cost.quorum());
            assertFalse(cost.canStop() || costOf(t, active).canStop());
            assertTrue(costOf(t, dead).canStop() && costOf(t, t.cluster().brokers().get(0)).canStop());
            awaitReady(t, dead.start());
            assertTrue(costOf(t, active).canStop());
        }
    }

    @Test
    void aCheckFailsWithoutAQuorumOrAResponseOfTheNode() {
        try (var t = Scenario.on(threeBrokers(13).config("broker.session.timeout.ms", "600000"))) {
            var broker = t.cluster().brokers().get(0).pause();
            assertEquals(ErrorCode.BROKER_NOT_AVAILABLE, check(t, broker.id()).error());
            broker.resume();
            var controller = t.controller().kill();
            AdminResult<StopCost> result = check(t, broker.id());
            assertEquals("no active controller responds", result.message());
            assertTrue(StopCheck.isTransient(result.error()));
            controller.start();
        }
    }
}
