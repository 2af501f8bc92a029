package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scenarios that every replicated log has to survive. At the end of each, its whole history is checked. */
class ClassicScenariosTest {

    @Test
    void anIsolatedLeaderLosesOnlyUnacknowledgedRecords() {
        try (var t = Scenario.on(simulated(7).brokers(3)).topic("orders", partitions(1), replicas(3), minIsr(2))) {
            t.producer().acksAll().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").isolateFromBrokers();
            t.producerPinnedTo(old).acksAll().send(3).expectNoAck();
            t.producer().acksAll().send(5).expectAcked(5);
            t.expect(old.heal()).truncatedTo(10).caughtUp();
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void twoQuickFailoversLoseNothing() {
        try (var t = Scenario.on(simulated(1).brokers(3)).topic("orders", minIsr(2))) {
            var producer = t.producer().acksAll().send(10).expectAcked(10);
            var first = t.leaderOf("orders-0").kill();
            var second = t.expectLeaderOtherThan("orders-0", first);
            producer.send(5);
            first.start();
            second.kill();
            var third = t.expectLeaderOtherThan("orders-0", second);
            producer.send(5).expectAcked(20);
            t.expect(second.start()).caughtUp();
            t.expect(third).caughtUp();
            t.consumer().expectReadsExactly(20);
        }
    }

    @Test
    void onlyTheLastIsrMemberMayLeadWhenAllReturn() {
        try (var t = Scenario.on(simulated(2).brokers(3).controllers(1)).topic("orders", minIsr(1))) {
            var producer = t.producer().acksAll().send(5).expectAcked(5);
            var last = t.leaderOf("orders-0");
            List<SimulatedNode> followers = t.followersOf("orders-0");
            followers.forEach(SimulatedNode::kill);
            t.expectIsr("orders-0", last);
            producer.send(5).expectAcked(10);
            last.kill();
            followers.forEach(SimulatedNode::start);
            t.expectLeaderless("orders-0", 15_000);
            last.start();
            t.expectLeader("orders-0", last);
            followers.forEach(each -> t.expect(each).caughtUp());
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void thePreferredLeaderLeadsAgainWhenItIsBack() {
        try (var t = Scenario.on(simulated(3).brokers(3).controllers(1)
                .config("leader.imbalance.check.interval.seconds", "5")).topic("orders", minIsr(2))) {
            var producer = t.producer().send(5).expectAcked(5);
            var preferred = t.leaderOf("orders-0");
            preferred.stop();
            t.expectLeaderOtherThan("orders-0", preferred);
            producer.send(5).expectAcked(10);
            t.expect(preferred.start()).caughtUp();
            t.expectLeader("orders-0", preferred);
            producer.send(5).expectAcked(15);
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void aSlowFollowerLeavesAndRejoinsTheIsr() {
        try (var t = Scenario.on(simulated(4).brokers(3).controllers(1).config("replica.lag.time.max.ms", "4000"))
                .topic("orders", minIsr(2))) {
            var producer = t.producer().sendEvery(20).expectProgress(10);
            var leader = t.leaderOf("orders-0");
            var slow = t.followersOf("orders-0").get(0);
            var other = t.followersOf("orders-0").get(1);
            slow.isolateFrom(leader);
            t.expectIsr("orders-0", leader, other);
            producer.expectProgress(10);
            slow.heal();
            t.expectIsr("orders-0", leader, other, slow);
            producer.expectProgress(10).rest().expectAllAcked();
            t.expect(slow).caughtUp();
            t.consumer().expectReadsExactly(producer.acked());
        }
    }

    @Test
    void aKilledControllerLeavesNoPartialTopic() {
        for (long seed = 1; seed <= 5; seed++) {
            try (var t = Scenario.on(simulated(seed).brokers(3).controllers(3)).topic("orders")) {
                var old = t.controller();
                var creation = t.beginTopic("payments", partitions(10), replicas(3));
                old.killInWritingTurn();
                t.expect(old).down();
                t.expectControllerOtherThan(old);
                creation.expectCreated();
                t.producer().to("payments-9").send(5).expectAcked(5);
                old.start().awaitServing();
                t.consumer().expectReadsExactly(5);
            }
        }
    }

    @Test
    void aLeaderPausedBeyondItsSessionLosesLeadership() {
        try (var t = Scenario.on(simulated(5).brokers(3).controllers(1)).topic("orders", minIsr(2))) {
            t.producer().send(5).expectAcked(5);
            var paused = t.leaderOf("orders-0").pause();
            t.producerPinnedTo(paused).acksLeader().send(3).expectNoAck();
            t.expect(paused).fenced();
            t.expectLeaderOtherThan("orders-0", paused);
            t.producer().send(5).expectAcked(5);
            paused.resume();
            t.expect(paused.awaitServing()).caughtUp();
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aPausedControllerDelaysOtherPartitionsForOneBrokerSession() {
        try (var t = Scenario.on(simulated(5).brokers(3)).topic("orders", partitions(2), minIsr(2))) {
            var controller = t.controller();
            String ledElsewhere = t.leaderOf("orders-0").id() == controller.id() ? "orders-1" : "orders-0";
            var producer = t.producer().to(ledElsewhere).acksAll().sendEvery(100).expectProgress(5);
            controller.pause();
            t.expectControllerOtherThan(controller);
            int acked = producer.acked();
            t.runFor(6_500);
            assertEquals(acked, producer.acked(), "the paused broker is still in the ISR");
            t.runFor(1_000);
            assertTrue(producer.acked() > acked, "the session of 9 s includes the quorum's fetch timeout of 2 s");
            controller.resume().awaitServing();
        }
    }

    @Test
    void aVoterIsReplacedUnderLoad() {
        try (var t = Scenario.on(simulated(6).brokers(3).controllers(4).dynamicVoters()).topic("orders", minIsr(2))) {
            var producer = t.producer().sendEvery(50).expectProgress(5);
            t.voters().add(t.node(2)).add(t.node(3)).expect(t.node(1), t.node(2), t.node(3));
            t.node(3).loseDisk();
            producer.expectProgress(5);
            t.voters().remove(t.node(3)).add(t.node(4)).expect(t.node(1), t.node(2), t.node(4));
            t.node(1).kill();
            t.expectControllerOtherThan(t.node(1));
            t.topic("payments");
            producer.expectProgress(5).rest().expectAllAcked();
            t.consumer().expectReadsExactly(producer.acked());
        }
    }

    @Test
    void aVoterReportsItsNewEndpoints() {
        try (var t = Scenario.on(simulated(9).brokers(1).controllers(3).dynamicVoters()).topic("orders")) {
            t.voters().add(t.node(2)).add(t.node(3));
            t.node(3).kill().startElsewhere();
            t.runFor(15_000);
            t.node(3).isolateFrom(t.node(1));
            t.topic("payments");
            t.node(1).kill();
            // Only node 2 has the latest committed entries. Node 3 cannot be elected without them, so it votes for node
            // 2 and gets the entries from it.
            t.expectController(t.node(2));
            t.topic("returns");
        }
    }

    @Test
    void aFollowerWithALostDiskCatchesUp() {
        try (var t = Scenario.on(simulated(8).brokers(3).controllers(1)).topic("orders", minIsr(2))) {
            var producer = t.producer().send(10).expectAcked(10);
            var leader = t.leaderOf("orders-0");
            var lost = t.followersOf("orders-0").get(0).loseDisk();
            var other = t.followersOf("orders-0").get(1);
            t.expectIsr("orders-0", leader, other);
            t.expect(lost.start()).caughtUp();
            producer.send(5).expectAcked(15);
            leader.kill();
            other.kill();
            t.expectLeader("orders-0", lost);
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void withoutAnElrThePartitionWaitsForTheLastIsrMember() {
        try (var t = Scenario.on(simulated(9).brokers(3).controllers(1)
                .feature("eligible.leader.replicas.version", 0)).topic("orders", minIsr(2))) {
            t.producer().send(10).expectAcked(10);
            var last = t.leaderOf("orders-0");
            var followers = t.followersOf("orders-0");
            followers.forEach(SimulatedNode::kill);
            t.expectIsr("orders-0", last).expectEligible("orders-0");
            last.kill();
            followers.forEach(SimulatedNode::start);
            t.expectLeaderless("orders-0", 15_000).expectIsr("orders-0", last);
            last.start();
            t.expectLeader("orders-0", last);
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aClusterIsUpgradedUnderLoad() {
        try (var t = Scenario.on(simulated(10).brokers(3).metadataVersion("3.6")).topic("orders", minIsr(2))) {
            var producer = t.producer().sendEvery(50).expectProgress(5);
            t.upgradeTo("3.9").upgradeTo("4.3");
            producer.expectProgress(5);
            t.nodes().forEach(node -> t.expect(node).namedItsDirectories());
            var old = t.leaderOf("orders-0").kill();
            t.expect(old.start()).caughtUp();
            producer.expectProgress(5).rest().expectAllAcked();
            t.consumer().expectReadsExactly(producer.acked());
        }
    }

    @Test
    void anUncleanElectionKeepsTheRecordsOfTheElectedReplica() {
        try (var t =
                Scenario.on(simulated(11).brokers(2).controllers(1).config("unclean.leader.election.enable", "true"))
                        .topic("orders", minIsr(1))) {
            var producer = t.producer().send(5).expectAcked(5);
            var leader = t.leaderOf("orders-0");
            var follower = t.followersOf("orders-0").get(0);
            t.expect(follower).caughtUp();
            follower.kill();
            t.expectIsr("orders-0", leader);
            producer.send(3).expectAcked(8);
            leader.kill();
            follower.start();
            t.expectLeader("orders-0", follower);
            t.expect(leader.start()).truncatedTo(5).caughtUp();
            t.consumer().expectReadsExactly(5);
        }
    }

    /** Seed 20261223000517: the log was marked as cleanly closed, but the leader epochs beside it were old. */
    @Test
    void aControllerStopsWhileItLoadsItsLog() {
        try (var t = Scenario.on(simulated(14).controllers(1).brokers(1)).topic("orders")) {
            var controller = t.controller();
            for (int loadingMs = 1; loadingMs <= 5; loadingMs++) {
                controller.kill().start();
                t.runFor(loadingMs);
                controller.stop().start();
            }
            controller.awaitServing();
        }
    }
}
