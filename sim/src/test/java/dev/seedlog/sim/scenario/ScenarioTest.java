package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static dev.seedlog.sim.scenario.TopicOption.setting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterFailure;
import dev.seedlog.sim.driver.SimulatedNode;
import org.junit.jupiter.api.Test;

/** A failed expectation ends the scenario with an explanation. */
class ScenarioTest {

    private static void assertSays(ClusterFailure failure, String... parts) {
        for (String part : parts) {
            assertTrue(failure.getMessage().contains(part), () -> part + " is not in\n" + failure.getMessage());
        }
    }

    @Test
    void aFailedExpectationPrintsTheStateAndTheRecentEvents() {
        try (var t = Scenario.on(simulated(3).brokers(3).controllers(1)).topic("orders", minIsr(2))) {
            var leader = t.leaderOf("orders-0");
            t.followersOf("orders-0").forEach(SimulatedNode::kill);
            t.expectIsr("orders-0", leader);
            assertSays(assertThrows(ClusterFailure.class, () -> t.producer().send(2).expectAcked(2)),
                    "expected: 2 records of producer-2 are acknowledged, within 60 s",
                    "actual: 0 of 2 acknowledged", "seed 3", "  killed", " fenced", "-> [" + leader.id() + "]",
                    "sends 2 records");
        }
    }

    @Test
    void moreThanWasExpectedIsAFailureToo() {
        try (var t = Scenario.on(simulated(4).brokers(1)).topic("orders")) {
            t.producer().send(3).expectAcked(3);
            assertSays(assertThrows(ClusterFailure.class, () -> t.consumer().expectReadsExactly(2)),
                    "reads exactly 2 records", "it has read 3");
        }
    }

    @Test
    void anAcknowledgementWhereNoneIsExpectedIsAFailure() {
        try (var t = Scenario.on(simulated(5).brokers(1)).topic("orders")) {
            assertThrows(ClusterFailure.class, () -> t.producer().send(1).expectNoAck());
        }
    }

    @Test
    void aLostRecordFailsTheScenarioAtItsEnd() {
        ClusterFailure failure = assertThrows(ClusterFailure.class, () -> {
            try (var t = Scenario.on(simulated(6).brokers(2).controllers(1))
                    .topic("orders", replicas(2), minIsr(1), setting("unclean.leader.election.enable", "true"))) {
                var leader = t.leaderOf("orders-0");
                var follower = t.followersOf("orders-0").get(0).kill();
                t.expectIsr("orders-0", leader);
                t.producer().send(5).expectAcked(5);
                leader.kill();
                follower.start();
                t.expectLeader("orders-0", follower);
            }
        });
        assertSays(failure, "the cluster keeps its guarantees", "lost-write");
    }

    @Test
    void aNodeThatStopsUnexpectedlyFailsTheScenario() {
        try (var t = Scenario.on(simulated(7).brokers(1)).topic("orders")) {
            t.cluster().node(1).disk().faults().failWrites(1_000);
            assertSays(assertThrows(ClusterFailure.class, () -> t.producer().send(1).expectAcked(1)),
                    "expected: node 1 runs", "it exited");
        }
    }

    @Test
    void equalSeedsRunTheSameScenario() {
        assertEquals(hash(8), hash(8));
        assertNotEquals(hash(8), hash(9));
    }

    private static String hash(long seed) {
        try (var t = Scenario.on(simulated(seed).brokers(3).shards(2).randomConditions()).topic("orders", minIsr(2))) {
            t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").powerCut();
            t.expectLeaderOtherThan("orders-0", old);
            t.expect(old.start()).caughtUp();
            return t.cluster().world().trace().hex();
        }
    }
}
