package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static dev.seedlog.sim.scenario.TopicOption.setting;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import org.junit.jupiter.api.Test;

/**
 * Scenarios that create the moment in which a known bug does harm. {@code ScenarioTrials} plants each of these bugs
 * and expects that the scenario fails.
 */
class HardScenariosTest {

    private static SimulatedCluster.Builder threeBrokers(long seed) {
        return simulated(seed).brokers(3).controllers(1);
    }

    @Test
    void aFollowerWithAnOldHighWatermarkKeepsCommittedRecords() {
        try (var t = Scenario.on(threeBrokers(1)).topic("orders", minIsr(1))) {
            var first = t.leaderOf("orders-0");
            var second = t.followersOf("orders-0").get(0);
            var third = t.followersOf("orders-0").get(1);
            second.isolateFrom(third);
            first.slowLinkTo(third, 1_000);
            t.producer().send(10).expectAcked(10);
            first.kill();
            t.expectLeader("orders-0", second);
            t.runFor(500);
            second.kill();
            t.expectLeader("orders-0", third);
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void truncatesRecordsOfAnEpochUnknownToTheNextLeader() {
        try (var t = Scenario.on(threeBrokers(2).config("leader.imbalance.check.interval.seconds", "3"))
                .topic("orders", minIsr(2))) {
            var preferred = t.leaderOf("orders-0");
            t.producer().send(10).expectAcked(10);
            preferred.kill();
            t.expectLeaderOtherThan("orders-0", preferred);
            t.expect(preferred.start()).caughtUp();
            t.expectLeader("orders-0", preferred);
            // The node must know that it leads again. Otherwise it accepts no records, and none would be truncated
            // later.
            t.runFor(200);
            preferred.isolate();
            t.producerPinnedTo(preferred).send(3).expectNoAck();
            t.expectLeaderOtherThan("orders-0", preferred);
            t.producer().send(5).expectAcked(5);
            t.expect(preferred.heal()).truncatedTo(10).caughtUp();
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void aDivergedReplicaIsNotInSync() {
        try (var t = Scenario.on(threeBrokers(3)).topic("orders", minIsr(1))) {
            t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").isolate();
            t.producerPinnedTo(old).send(8).expectNoAck();
            var leader = t.expectLeaderOtherThan("orders-0", old);
            t.producer().send(5).expectAcked(5);
            leader.slowLinkTo(old, 1_000);
            t.expect(old.heal()).inSync("orders-0").caughtUp();
            t.consumer().expectReadsExactly(15);
        }
    }

    /** Seed 272: the leader no longer has the epochs of deleted records, so it cannot find where the logs diverge. */
    @Test
    void aReplicaThatDivergesFromDeletedRecordsKeepsNoneOfThem() {
        divergeFromDeletedRecords(8);
    }

    /** Seed 65530741276 */
    @Test
    void aReplicaThatEndsWhereItsLeaderStartsKeepsNoDeletedRecords() {
        divergeFromDeletedRecords(5);
    }

    private static void divergeFromDeletedRecords(int ofOldLeader) {
        try (var t = Scenario.on(threeBrokers(15)).topic("orders", minIsr(1))) {
            t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").isolate();
            t.producerPinnedTo(old).send(ofOldLeader).expectNoAck();
            t.expectLeaderOtherThan("orders-0", old);
            t.producer().send(5).expectAcked(5);
            // Otherwise the operator could ask the old leader, which does not know that it was replaced.
            old.pause();
            t.operator().deleteBefore("orders-0", 15);
            t.expect(old.resume().heal()).inSync("orders-0");
        }
    }

    @Test
    void theLastReplicaAcknowledgesNothingBelowTheMinimumIsr() {
        try (var t = Scenario.on(threeBrokers(4)).topic("orders", minIsr(2))) {
            var producer = t.producer().send(10).expectAcked(10);
            var leader = t.leaderOf("orders-0");
            t.followersOf("orders-0").forEach(SimulatedNode::kill);
            t.expectIsr("orders-0", leader);
            producer.send(5).expectNoAck();
            t.consumer().expectReadsExactly(10);
            t.followersOf("orders-0").forEach(SimulatedNode::start);
            producer.expectAcked(15);
        }
    }

    @Test
    void anIsrChangeOfAnEarlierLeaderEpochIsRejected() {
        try (var t =
                Scenario.on(threeBrokers(5).config("replica.lag.time.max.ms", "4000")).topic("orders", minIsr(1))) {
            var producer = t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0");
            var next = t.followersOf("orders-0").get(0);
            old.isolateFrom(t.followersOf("orders-0").get(1));
            producer.send(1).expectAcked(11);
            t.expectIsr("orders-0", old, next);
            // Its proposal to shrink the ISR takes longer to reach the controller than its session lasts.
            old.slowLinkTo(t.controller(), 15_000);
            old.isolateFrom(next);
            t.producerPinnedTo(old).send(1).expectNoAck();
            t.expectLeader("orders-0", next);
            producer.send(5).expectAcked(16);
            t.runFor(20_000);
            t.expectLeader("orders-0", next);
            // The old leader has not heard of its successor yet, and would serve its old end.
            t.consumerPinnedTo(next).expectReadsExactly(16);
        }
    }

    @Test
    void metadataThatAMajorityHasNotFlushedIsNotCommitted() {
        try (var t = Scenario.on(simulated(6).controllers(3).brokers(1)).topic("orders")) {
            var controller = t.controller();
            t.nodes().stream().filter(node -> node.id() <= 3 && node != controller).forEach(SimulatedNode::stickDisk);
            var creation = t.beginTopic("payments").expectNotCreated(3_000);
            t.nodes().forEach(SimulatedNode::unstickDisk);
            creation.expectCreated();
        }
    }

    @Test
    void aVoteIsNotCountedBeforeItIsDurable() {
        try (var t = Scenario.on(simulated(7).controllers(3).brokers(1)).topic("orders")) {
            t.nodes().stream().filter(node -> node.id() <= 3).forEach(SimulatedNode::stickDisk);
            t.controller().kill();
            t.expectNoElection(10_000);
            t.nodes().forEach(SimulatedNode::unstickDisk);
            t.expectElection();
        }
    }

    @Test
    void aControllerThatIsStartedAgainImmediatelyLeadsInANewEpochOnly() {
        try (var t = Scenario.on(simulated(8).controllers(3).brokers(1)).topic("orders")) {
            t.controller().kill().start();
            t.expectElection();
            t.topic("payments");
        }
    }

    /** Figure 8 of the Raft paper. Each fetch returns a single batch, so that a follower can have a part of the log. */
    @Test
    void aVoterUnderRepairDoesNotVote() {
        try (var t = Scenario.on(simulated(11).controllers(3).brokers(1))) {
            SimulatedNode leader = t.controller();
            SimulatedNode corrupted = t.node(leader.id() % 3 + 1);
            SimulatedNode behind = t.node(corrupted.id() % 3 + 1).kill();
            t.topic("orders", partitions(1), replicas(1)).runFor(100);
            leader.kill();
            t.metadataLogOf(corrupted.kill()).corruptFirstBatch();
            t.metadataLogOf(corrupted.start()).expectQuarantined();
            behind.start();
            // Only the leader has the topic now.
            t.expectNoElection(10_000);
            corrupted.powerCut().start();
            t.expectNoElection(10_000);
            leader.start();
            t.metadataLogOf(corrupted).expectRepaired();
            t.producer().acksAll().send(1).expectAcked(1);
        }
    }

    @Test
    void metadataOfAnEarlierEpochIsNotCommittedBecauseAMajorityHasIt() {
        try (var t = Scenario.on(simulated(2).controllers(3).brokers(1).config("controller.quorum.fetch.max.bytes", "1")
                .config("controller.quorum.election.timeout.ms", "3000").config("metadata.max.idle.interval.ms", "0"))
                .topic("orders")) {
            var first = t.controller();
            var others = t.nodes().subList(0, 3).stream().filter(node -> node != first).toList();
            others.get(0).slowLinkTo(others.get(1), 600);
            others.get(1).slowLinkTo(others.get(0), 600);
            // The first one has a record that the others are missing. Then the second one has another record.
            others.forEach(first::isolateFrom);
            var creation = t.beginTopic("payments");
            var second = t.expectElection().kill();
            var third = others.get(second == others.get(0) ? 1 : 0);
            // The first one leads again, and replicates only the record of its first epoch to the third.
            first.slowLinkTo(third, 600);
            first.heal();
            // The announcement, the response to the history check, and the record take 600 ms each.
            t.expectController(first).runFor(2_100);
            first.kill();
            // The record of the second one has a later epoch, so it is elected.
            second.slowLinkTo(third, 1);
            third.slowLinkTo(second, 1);
            second.start();
            t.expectController(second);
            first.start().awaitServing();
            creation.expectCreated();
        }
    }

    @Test
    void anElrMemberLeadsAfterTheLastIsrMemberLostItsDisk() {
        try (var t = Scenario.on(threeBrokers(1)).topic("orders", minIsr(2))) {
            var producer = t.producer().send(10).expectAcked(10);
            var last = t.leaderOf("orders-0");
            var first = t.followersOf("orders-0").get(0).kill();
            var second = t.followersOf("orders-0").get(1);
            t.expectIsr("orders-0", last, second);
            producer.send(5).expectAcked(15);
            second.kill();
            t.expectIsr("orders-0", last).expectEligible("orders-0", second);
            last.loseDisk();
            t.expectIsr("orders-0").expectEligible("orders-0", last, second);
            last.start();
            t.expectEligible("orders-0", second).expectLeaderless("orders-0", 5_000);
            second.start();
            t.expectLeader("orders-0", second);
            t.expect(last).caughtUp();
            producer.send(5).expectAcked(20);
            t.expect(first.start()).caughtUp();
            t.consumer().expectReadsExactly(20);
        }
    }

    @Test
    void theLastKnownLeaderLeadsAgainAfterAPowerFailure() {
        try (var t = Scenario.on(threeBrokers(3)).topic("orders", minIsr(1), setting("flush.messages", "1"))) {
            var producer = t.producer().send(10).expectAcked(10);
            var last = t.leaderOf("orders-0");
            var followers = t.followersOf("orders-0");
            followers.forEach(SimulatedNode::kill);
            t.expectIsr("orders-0", last);
            producer.send(5).expectAcked(15);
            last.powerCut();
            t.expectIsr("orders-0").expectEligible("orders-0", last);
            followers.forEach(SimulatedNode::start);
            t.expectLeaderless("orders-0", 10_000);
            last.start();
            t.expectLeader("orders-0", last).awaitServing();
            followers.forEach(each -> t.expect(each).caughtUp());
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void aThrottleDoesNotDelayInSyncReplicas() {
        try (var t = Scenario.on(threeBrokers(9)).topic("orders", minIsr(3))) {
            t.operator().throttle("orders", 1);
            var producer = t.producer();
            for (int sent = 10; sent <= 50; sent += 10) {
                producer.send(10).expectAcked(sent);
            }
            t.operator().liftThrottle("orders");
            t.consumer().expectReadsExactly(50);
        }
    }

    /**
     * By leader.replication.throttled.rate, follower.replication.throttled.rate and the lists of replicas that go with
     * them, leader.replication.throttled.replicas and follower.replication.throttled.replicas.
     */
    @Test
    void aThrottledReplicaCatchesUpAfterTheThrottleIsRemoved() {
        try (var t =
                Scenario.on(threeBrokers(10).config("replica.fetch.max.bytes", "500")).topic("orders", replicas(1))) {
            var producer = t.producer();
            for (int sent = 10; sent <= 200; sent += 10) {
                producer.send(10).expectAcked(sent);
            }
            var old = t.leaderOf("orders-0");
            var next = t.node(old.id() == 2 ? 3 : 2);
            t.operator().throttle("orders", 20).move("orders-0", next);
            t.runFor(30_000).expectIsr("orders-0", old);
            t.operator().liftThrottle("orders");
            t.expectIsr("orders-0", next);
            t.consumer().expectReadsExactly(200);
        }
    }

    /** KAFKA-20634: the log of the next leader has grown beyond the offsets of the lost commits. */
    @Test
    void aReplacedCoordinatorAcknowledgesNoLostCommit() {
        try (var t = Scenario.on(threeBrokers(13).config("offsets.topic.num.partitions", "1")
                .config("offsets.topic.replication.factor", "3").config("offsets.commit.timeout.ms", "90000"))
                .topic("orders")) {
            t.commit("billing", "orders-0", 1).expectAcked();
            var old = t.leaderOf("__consumer_offsets-0").isolate();
            var lost = t.commitPinnedTo(old, "billing", "orders-0", 2).expectNoAck(1_000);
            var next = t.expectLeaderOtherThan("__consumer_offsets-0", old);
            t.commitPinnedTo(next, "billing", "orders-0", 3).expectAcked();
            t.commitPinnedTo(next, "billing", "orders-0", 4).expectAcked();
            t.expect(old.heal()).caughtUp();
            lost.expectNoAck(10_000);
        }
    }

    /** Otherwise an exactly-once application would process the records from offset 1 again. */
    @Test
    void aReplacedCoordinatorReturnsNoOldOffset() {
        try (var t = Scenario.on(threeBrokers(16).config("offsets.topic.num.partitions", "1")
                .config("offsets.commit.timeout.ms", "1000").config("offsets.topic.replication.factor", "3"))
                .topic("orders")) {
            t.commit("billing", "orders-0", 1).expectAcked();
            var old = t.leaderOf("__consumer_offsets-0");
            t.fetchOffsetPinnedTo(old, "billing", "orders-0").expectOffset(1);
            old.isolate();
            var next = t.expectLeaderOtherThan("__consumer_offsets-0", old);
            t.commitPinnedTo(next, "billing", "orders-0", 2).expectAcked();
            t.fetchOffsetPinnedTo(old, "billing", "orders-0").expectError(ErrorCode.NOT_COORDINATOR);
            t.fetchOffsetPinnedTo(next, "billing", "orders-0").expectOffset(2);
        }
    }

    /**
     * KAFKA-14139: a leader proposes a follower for the ISR after that follower lost power and restarted. The offsets
     * that the former process had fetched must not count for the new one (KIP-903).
     */
    @Test
    void fetchesOfAFormerProcessDoNotReturnAReplicaToTheIsr() {
        try (var t = Scenario.on(simulated(14).brokers(2).controllers(1).config("replica.lag.time.max.ms", "10000"))
                .topic("orders", minIsr(1))) {
            var leader = t.leaderOf("orders-0");
            var producer = t.producer().send(1).expectAcked(1);
            // The restart flushes the log. If all of it vanished, the report of that would outdate the proposal anyway.
            var follower = t.followersOf("orders-0").get(0).stop().start().awaitServing();
            t.expect(follower).inSync("orders-0");
            follower.isolateFrom(leader);
            producer.send(9);
            t.expectIsr("orders-0", leader);
            producer.expectAcked(10);
            leader.slowLinkTo(t.controller(), 2_000);
            follower.heal();
            t.runFor(1_000);
            t.expect(follower.kill()).fenced();
            follower.powerCut().isolateFrom(leader).start().awaitServing();
            t.runFor(2_000);
            leader.kill();
            t.runFor(12_000);
            leader.slowLinkTo(t.controller(), 1).start();
            t.expect(follower.heal()).caughtUp();
            t.consumer().expectReadsExactly(10);
        }
    }

    /** Seed 20261226508406: the reassignment removed the leader, and the only other copy was not flushed. */
    @Test
    void aReassignmentKeepsTheLeaderUntilTheNewIsrIsLargeEnough() {
        try (var t = Scenario.on(threeBrokers(17)).topic("orders", replicas(2), minIsr(2))) {
            t.producer().send(10).expectAcked(10);
            var leader = t.leaderOf("orders-0");
            var follower = t.followersOf("orders-0").get(0).loseDisk().isolateFrom(leader).start().awaitServing();
            var added = t.cluster().brokers().stream().filter(node -> node != leader && node != follower).findAny()
                    .orElseThrow().isolateFrom(follower);
            t.operator().move("orders-0", added, follower);
            t.expect(added).inSync("orders-0");
            added.powerCut().start().awaitServing();
            t.expect(follower.heal()).caughtUp();
            t.consumer().expectReadsExactly(10);
        }
    }

    /**
     * Meanwhile the follower fetches other partitions. Without new records, this fetch waits for a minute and a half.
     */
    @Test
    void fetchingResumesImmediatelyAfterASlowFlush() {
        try (var t = Scenario.on(simulated(12).brokers(2).controllers(1).shards(1).config("seedlog.fsync.acks", "true")
                .config("replica.fetch.wait.max.ms", "90000").config("replica.lag.time.max.ms", "200000")
                .config("replica.socket.timeout.ms", "100000")).topic("orders", minIsr(2), partitions(4))) {
            var producer = t.producer().to("orders-0").send(1).expectAcked(1);
            var follower = t.followersOf("orders-0").get(0).stickDisk();
            producer.send(1);
            t.runFor(1_000);
            follower.unstickDisk();
            producer.expectAcked(2).send(1).expectAcked(3);
        }
    }

    /** The leader has advanced its high watermark in that turn, but has not written or sent anything. */
    @Test
    void aLeaderKilledDuringAPauseHasNotCommittedItsLastTurn() {
        try (var t = Scenario.on(simulated(5).brokers(1).controllers(1)).topic("orders")) {
            t.producer().send(10).expectAcked(10);
            var leader = t.leaderOf("orders-0").pauseInWritingTurn();
            var producer = t.producer().send(1);
            t.runFor(1_000);
            leader.kill().start().awaitServing();
            producer.expectAcked(1);
            t.consumer().expectReadsExactly(11);
        }
    }
}
