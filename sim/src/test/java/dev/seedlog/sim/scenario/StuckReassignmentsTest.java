package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.scenario.BalancerScenariosTest.FAST;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.FOLLOWER_RATE;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.MAX_MOVES;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.SLOW;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.THROTTLE;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.brokers;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.expectRemoved;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.fill;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.on;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.throttles;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.frame.Dialect;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves of the balancer that meet a second failure. Node 1 is the controller. */
class StuckReassignmentsTest {
    private static List<Integer> replicas(Scenario t, String topic) {
        return topic(t, topic).partition(0).replicas();
    }

    private static BalancerRequestField move(String topic, int to) {
        return BalancerCalls.ofMove(new TopicPartition(topic, 0), List.of(to));
    }

    @Test
    void aMoveThatWaitsForADeadReplicaEndsWithItsDecommission() {
        try (var t = fill(on(Scenario.on(brokers(1, 4)), "orders", 2, 3), "orders")) {
            t.operator().configureTopic("orders", "min.insync.replicas", "2");
            t.expect(t.node(3).kill()).fenced();
            t.balancer().decommission(t.node(2));
            t.expectIsr("orders-0", t.node(2), t.node(4)).balancer().expectStall("keeps its old replicas");
            t.balancer().decommission(t.node(3)).expectRest();
            assertEquals(List.of(4, 5), replicas(t, "orders"));
            assertEquals(List.of(), throttles(t));
            expectRemoved(t, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void aNewReplicaInSyncStaysWhenTheOtherNewOneDies(String minIsr) {
        try (var t = fill(on(Scenario.on(brokers(2, 6).config(MAX_MOVES, "0")), "orders", 2, 3, 4), "orders")) {
            t.operator().configureTopic("orders", "min.insync.replicas", minIsr)
                    .configureBroker(t.node(6), FOLLOWER_RATE, SLOW);
            t.expect(t.node(2).kill()).fenced();
            t.expect(t.node(3).kill()).fenced();
            t.balancer().decommission(t.node(2)).decommission(t.node(3));
            t.operator().configure(MAX_MOVES, "1");
            t.expectIsr("orders-0", t.node(4), t.node(5)).node(6).kill();
            t.cluster().assertHolds(Duration.ofSeconds(70), "broker 5 stays in sync",
                    () -> topic(t, "orders").partition(0).isr().containsInt(5), () -> "it was removed");
            t.balancer().decommission(t.node(6)).expectRest();
            assertEquals(List.of(5, 7, 4), replicas(t, "orders"));
        }
    }

    @Test
    void aNewControllerDoesNotClaimThatNoMoveIsLeft() {
        try (var t = on(Scenario.on(brokers(9, 2).config(MAX_MOVES, "0")), "orders", 2)) {
            t.balancer().decommission(t.node(2)).expectStall("cannot start its reassignment");

            t.node(1).restart();
            t.cluster().awaitUntil(() -> {
                int waitingMoves = t.balancer().status().waitingMoves();
                assertNotEquals(0, waitingMoves);
                return waitingMoves == 1;
            });

            t.operator().configure(MAX_MOVES, "1");
            t.balancer().expectRest();
            expectRemoved(t, 2);
        }
    }

    @Test
    void aMoveWithoutALeaderTakesNoSlot() {
        var cluster = brokers(3, 3).config(THROTTLE, SLOW).config(MAX_MOVES, "1");
        try (var t = fill(on(on(Scenario.on(cluster), "sole", 2), "other", 3), "sole")) {
            t.balancer().execute(move("sole", 4)).expectMove();
            t.expect(t.node(2).kill()).fenced();
            t.operator().configure(THROTTLE, FAST);
            t.balancer().execute(move("other", 4));
            t.expectIsr("other-0", t.node(4)).node(2).start();
            t.balancer().expectRest();
        }
    }

    /** The copy of the metadata has the move in progress, but its new replica is the only one by now. */
    @Test
    void aCancellationAfterARecoveryKeepsTheOnlyLog() {
        try (var t = fill(on(Scenario.on(brokers(4, 3).config(THROTTLE, SLOW)), "orders", 2), "orders")) {
            t.balancer().execute(move("orders", 3)).expectMove();
            var backup = t.runFor(1_000).metadataLogOf(t.node(1)).backUp();
            t.operator().configure(THROTTLE, FAST);
            t.balancer().expectRest();
            fill(t, "orders").recoverQuorumFrom(backup);
            List.of(1, 2, 3).forEach(id -> t.node(id).start());
            t.runFor(5_000).balancer().execute(BalancerCalls.of(BalancerAction.CANCEL));
            t.runFor(5_000).node(4).start();
            t.expectLeader("orders-0", t.node(3));
            t.operator().configure(THROTTLE, FAST);
            t.balancer().expectRest();
        }
    }

    @Test
    void aMoveIntoADirectoryThatFailsBeginsAgain() {
        var cluster = brokers(5, 2).config(THROTTLE, SLOW).nodeConfig(3, "log.dirs", "/data,/other")
                .nodeConfig(3, "metadata.log.dir", "/meta");
        try (var t = fill(on(Scenario.on(cluster), "orders", 2), "orders")) {
            t.balancer().decommission(t.node(2)).expectMove();
            var disk = t.runFor(2_000).node(3).disk();
            String holder = t.node(3).logDirs().stream().filter(each -> disk.isDirectory(each + "/orders-0"))
                    .findAny().orElseThrow();
            disk.faults().where(path -> path.startsWith(holder + "/orders-0")).failWrites(1_000);
            t.operator().configure(THROTTLE, FAST);
            t.runFor(10_000).balancer().expectStall("orders-0 is waiting for broker 3, whose log directory is offline");
            t.runFor(50_000).balancer().expectRest();
            expectRemoved(t, 2);
            disk.faults().clear();
            t.node(3).restart();
        }
    }

    @Test
    void twoDirectoriesOnOneFileSystemHaveItsSpaceOnce() {
        var cluster = brokers(8, 2).config("seedlog.balancer.max.disk.percent", "50")
                .nodeConfig(3, "log.dirs", "/data,/other");
        try (var t = fill(on(Scenario.on(cluster), "orders", 2), "orders")) {
            long sizeBytes = t.balancer().plan(move("orders", 3)).copiedBytes();
            t.node(3).disk().setCapacity(2L << 30);
            t.node(3).disk().fillUpTo((1L << 30) + sizeBytes * 3 / 4);

            String rejection = t.runFor(4_000).balancer()
                    .rejection(BalancerCalls.ofBroker(BalancerAction.DECOMMISSION, 2));
            assertTrue(rejection.contains("no suitable broker has capacity"), rejection);
        }
    }

    @Test
    void aLowerReplicationFactorKeepsNoReplicaInMaintenance() {
        try (var t = on(Scenario.on(brokers(6, 2)), "orders", 2, 3)) {
            t.balancer().execute(BalancerAction.BEGIN_MAINTENANCE, t.node(3))
                    .execute(BalancerCalls.ofReplicationFactor("orders", 1)).expectRest();
            assertEquals(List.of(2), replicas(t, "orders"));
        }
    }

    @Test
    void aMoveToKafkaIsNotTakenForStalled() {
        try (var t = Scenario.on(brokers(7, 2).config(THROTTLE, "10"))) {
            t.node(3).speak(Dialect.KAFKA_3_9).restart().awaitServing();
            fill(on(t, "orders", 2), "orders").balancer().execute(move("orders", 3));
            var status = t.runFor(60_000).balancer().status();
            assertEquals(1, status.moves().size());
            assertEquals(List.of(), status.stalls());
            t.operator().configure(THROTTLE, FAST);
            t.runFor(30_000).balancer().expectRest();
        }
    }
}
