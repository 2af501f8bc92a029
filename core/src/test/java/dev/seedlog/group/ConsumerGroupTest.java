package dev.seedlog.group;

import static dev.seedlog.group.ModernConsumer.INTERVAL_MS;
import static dev.seedlog.group.ModernConsumer.SESSION_MS;
import static dev.seedlog.group.ModernConsumer.stabilize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The members of a consumer group join, revoke, leave and fail (KIP-848). */
class ConsumerGroupTest {

    private final GroupScenario scenario = new GroupScenario();
    private final ModernConsumer a = new ModernConsumer(scenario, "a");
    private final ModernConsumer b = new ModernConsumer(scenario, "b");

    ConsumerGroupTest() {
        scenario.metadata.topic("orders", 2);
    }

    /** Leaves a at epoch 2 with both partitions, of which it must revoke orders-1 for b. */
    private void beginHandOver() {
        a.heartbeat();
        scenario.pass(INTERVAL_MS);
        b.heartbeat();
        assertEquals("orders-0", a.heartbeat().assigned());
    }

    @Test
    void theFirstMemberGetsAllPartitionsWithItsJoin() {
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
        assertEquals(2, a.epoch());
        assertEquals("Stable", scenario.consumerGroup().groupState());
        assertEquals(List.of(GroupScenario.GROUP), scenario.list(List.of("stable"), List.of("Consumer")));
    }

    @Test
    void aNewOwnerWaitsUntilTheOldOneHasRevoked() {
        beginHandOver();
        assertEquals(2, a.heartbeat().epoch());
        assertEquals("", b.heartbeat().assigned());
        assertEquals("Reconciling", scenario.consumerGroup().groupState());

        assertEquals(3, a.revoke().heartbeat().epoch());
        assertEquals("orders-1", b.heartbeat().assigned());
        assertEquals("Stable", scenario.consumerGroup().groupState());
    }

    @Test
    void aPartitionThatReturnsDuringItsRevocationKeepsItsOwner() {
        beginHandOver();
        b.leave(-1);
        assertEquals("orders-0", a.heartbeat().assigned());
        assertEquals("orders-0 orders-1", a.revoke().heartbeat().assigned());

        scenario.pass(INTERVAL_MS);
        assertEquals("", b.heartbeat().assigned(), "KAFKA-16147");
    }

    @Test
    void joinsWithinTheAssignmentIntervalShareOneTarget() {
        a.heartbeat();
        b.heartbeat();
        new ModernConsumer(scenario, "c").heartbeat();
        assertEquals("Assigning", scenario.consumerGroup().groupState());
        assertEquals(2, b.epoch());

        scenario.pass(INTERVAL_MS);
        assertEquals(4, b.heartbeat().epoch());
    }

    @Test
    void aHeartbeatWithoutChangesWritesNothingAndRepeatsNoAssignment() {
        a.heartbeat();
        int records = scenario.log.records().size();
        var response = a.send(ConsumerGroupHeartbeatRequest.builder().groupId(GroupScenario.GROUP).memberId("a")
                .memberEpoch(2).build()).response();
        assertNull(response.assignment());
        assertEquals(5_000, response.heartbeatIntervalMs());
        assertEquals(records, scenario.log.records().size());
    }

    /** The member completes a revocation that the coordinator has forgotten after an unclean election. */
    @Test
    void theAssignmentIsRepeatedIfAMemberReportsOtherPartitions() {
        a.heartbeat();
        var response = a.send(ConsumerGroupHeartbeatRequest.builder().groupId(GroupScenario.GROUP).memberId("a")
                .memberEpoch(2).topicPartitions(List.of()).build()).response();
        assertNotNull(response.assignment());
        assertEquals(2, response.assignment().topicPartitions().get(0).partitions().size());
    }

    @Test
    void aResponseWaitsUntilItsAssignmentIsCommitted() {
        scenario.holdCommits();
        var first = a.send();
        var retry = a.send();
        assertFalse(first.isDone() || retry.isDone());
        scenario.commit();
        assertEquals(first.response(), retry.response());
    }

    @Test
    void aMemberSurvivesAnyNumberOfLostResponses() {
        a.heartbeat();
        for (int partitions = 3; partitions <= 5; partitions++) {
            scenario.metadata.topic("orders", partitions);
            a.send();
        }
        assertEquals(5, a.heartbeat().owned().size());
        assertEquals(5, a.epoch());
    }

    @Test
    void otherEpochsAreFencedAndTheMemberCanJoinAgain() {
        stabilize(scenario, a, b);
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(4).tryHeartbeat());
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(1).tryHeartbeat());
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(2).claim("orders", 1).tryHeartbeat());

        assertEquals("orders-0", a.reset().heartbeat().assigned(), "KAFKA-19233");
        assertEquals(3, a.epoch());
    }

    @Test
    void aClaimGainsNoPartition() {
        stabilize(scenario, a, b);
        assertEquals("orders-0", a.claim("orders", 1).claim("orders", Integer.MAX_VALUE).heartbeat().assigned());
        assertEquals("orders-1", b.heartbeat().assigned());
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSession() {
        stabilize(scenario, a, b);
        scenario.pass(SESSION_MS - 100);
        assertEquals("orders-0", a.heartbeat().assigned());
        scenario.pass(100);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.tryHeartbeat());
    }

    @Test
    void aMemberThatDoesNotRevokeIsRemovedAfterItsRebalanceTimeoutAlsoByTheNextCoordinator() {
        beginHandOver();
        scenario.failOver();
        for (int waitedMs = 0; waitedMs < GroupScenario.REBALANCE_MS; waitedMs += 10_000) {
            a.heartbeat();
            assertEquals("", b.heartbeat().assigned());
            scenario.pass(10_000);
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.tryHeartbeat());
        assertEquals("orders-0 orders-1", b.heartbeat().assigned());
    }

    @Test
    void aStaticMemberReturnsToItsPartitionsWithoutARebalance() {
        stabilize(scenario, a, b.instance("host-b"));
        ModernConsumer next = new ModernConsumer(scenario, "next").instance("host-b");
        assertEquals(ErrorCode.UNRELEASED_INSTANCE_ID, next.tryHeartbeat());
        assertEquals("orders-1", b.reset().heartbeat().assigned(), "the holder itself may join again");

        assertEquals(ErrorCode.NONE, b.leave(-2));
        assertEquals("orders-0", a.heartbeat().assigned());
        assertEquals("orders-1", next.heartbeat().assigned());
        assertEquals(3, scenario.consumerGroup().groupEpoch());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, b.epoch(3).tryHeartbeat());
    }

    @Test
    void aStaticMemberThatDoesNotReturnLosesItsPartitions() {
        stabilize(scenario, a, b.instance("host-b"));
        b.leave(-2);
        scenario.pass(SESSION_MS / 2);
        a.heartbeat();
        scenario.pass(SESSION_MS / 2);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
    }

    @Test
    void theGroupFollowsItsTopics() {
        a.subscribe("orders", "later").heartbeat();
        scenario.metadata.topic("unrelated", 1);
        assertEquals(2, a.heartbeat().epoch());
        scenario.metadata.topic("later", 1);
        assertEquals("orders-0 orders-1 later-0", a.heartbeat().assigned());
        scenario.metadata.delete("orders");
        assertEquals("later-0", a.heartbeat().assigned());
    }

    @Test
    void aStaleTargetDoesNotKeepAnUnsubscribedTopic() {
        stabilize(scenario, a, b);
        assertEquals("", a.subscribe("other").heartbeat().assigned());
        assertEquals("Assigning", scenario.consumerGroup().groupState());
    }

    @Test
    void aRevokingMemberLosesADroppedTopicImmediatelyAndOwnsItUntilItHasRevoked() {
        scenario.metadata.topic("other", 1);
        a.subscribe("orders", "other").heartbeat();
        b.heartbeat();
        scenario.pass(INTERVAL_MS);
        assertTrue(a.heartbeat().assigned().contains("other-0"));
        assertNotEquals(String.join(" ", a.owned()), a.assigned(), "it revokes for the new member");
        assertFalse(a.subscribe("orders").heartbeat().assigned().contains("other-0"), "KAFKA-19431");
        scenario.failOver();
        scenario.pass(INTERVAL_MS);
        assertEquals("", b.subscribe("other").heartbeat().assigned());
        a.revoke().heartbeat();
        assertEquals("other-0", b.heartbeat().assigned());
    }

    @Test
    void theGroupUsesTheAssignorThatMostMembersPrefer() {
        a.heartbeat();
        assertEquals("uniform", scenario.consumerGroup().assignorName());
        assertEquals(3, a.with(next -> next.serverAssignor("range")).heartbeat().epoch());
        assertEquals("range", scenario.consumerGroup().assignorName());
        assertEquals(ErrorCode.UNSUPPORTED_ASSIGNOR, b.with(next -> next.serverAssignor("mine")).tryHeartbeat());
    }

    @Test
    void anOlderEpochCommitsOnlyPartitionsThatTheMemberHasOwnedSince() {
        beginHandOver();
        assertEquals(ErrorCode.NONE, a.commit(1, 2), "while it revokes");
        a.revoke().heartbeat();
        b.heartbeat();

        assertEquals(ErrorCode.NONE, a.commit(0, 2));
        assertEquals(ErrorCode.NONE, a.commit(1, 3));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(1, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, b.commit(1, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(0, 4));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, a.commit(0, 3, 8));
        scenario.failOver();
        assertEquals(ErrorCode.NONE, a.commitInTransaction(0, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commitInTransaction(1, 2));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.fetchOffsets(2));
        assertEquals(ErrorCode.NONE, a.fetchOffsets(3));
    }

    @Test
    void strangersCommitOnlyWhileTheGroupIsEmpty() {
        a.heartbeat();
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.commit(0, -1));
        a.leave(-1);
        assertEquals(ErrorCode.NONE, b.commit(0, -1));
    }

    @Test
    void offsetsExpireAfterTheRetentionTimeWithoutMembers() {
        a.heartbeat().commit(0, 2);
        for (long waitedMs = 0; waitedMs < 2 * GroupScenario.RETENTION_MS; waitedMs += 30_000) {
            scenario.pass(30_000);
            a.heartbeat();
        }
        assertEquals(ErrorCode.NON_EMPTY_GROUP.code(), scenario.delete(GroupScenario.GROUP));
        a.leave(-1);
        scenario.failOver();
        scenario.pass(GroupScenario.RETENTION_MS - 1_000);
        assertEquals(42, scenario.committed("orders"));

        scenario.pass(GroupScenario.RETENTION_CHECK_MS + 1_000);
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(0, scenario.sizeBytes());
    }

    @Test
    void aCompactedLogLoadsWithoutTheRecordThatReleasedAPartition() {
        stabilize(scenario, a, b);
        scenario.metadata.topic("orders", 3);
        stabilize(scenario, a, b);
        // Compaction has removed the middle records of a, but not yet its first one (KAFKA-19862).
        List<GroupRecord> ofA = scenario.log.records().stream().filter(record -> record
                .key() instanceof ConsumerGroupCurrentMemberAssignmentKey key && key.memberId().equals("a")).toList();
        scenario.failOver(record -> !ofA.subList(1, ofA.size() - 1).contains(record));

        assertEquals(ErrorCode.NONE, a.leave(-1));
        scenario.pass(INTERVAL_MS);
        assertEquals("", new ModernConsumer(scenario, "c").subscribe("none").heartbeat().assigned());
        assertEquals(3, b.heartbeat().owned().size());
    }

    @Test
    void theNextCoordinatorCompletesATargetOfWhichOnlySomeBatchesSurvived() {
        a.heartbeat();
        scenario.pass(INTERVAL_MS);
        b.heartbeat();
        List<GroupRecord> records = List.copyOf(scenario.log.records());
        int lastTarget = records.size() - 3;
        assertEquals(CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER, records.get(lastTarget).type());
        scenario.failOver(record -> records.indexOf(record) < lastTarget);

        stabilize(scenario, a, b.reset());
        assertEquals(List.of("orders-0", "orders-1"), List.of(a.assigned(), b.assigned()));
    }

    @Test
    void aCoordinatorUnloadsWithAPendingWrite() {
        a.heartbeat();
        scenario.holdCommits();
        var pending = b.send();
        scenario.failOver();
        assertEquals(ErrorCode.NOT_COORDINATOR, Participant.rejectionOf(pending), "KAFKA-20115, KAFKA-20634");
        scenario.commit();
        assertEquals(1, scenario.consumerGroup().members().size());
    }

    @Test
    void invalidHeartbeatsChangeNothing() {
        a.heartbeat();
        int records = scenario.log.records().size();
        List<Consumer<ConsumerGroupHeartbeatRequest.Builder>> invalid = List.of(next -> next.memberId(""),
                next -> next.instanceId(""), next -> next.rackId(" "), next -> next.rebalanceTimeoutMs(-1),
                next -> next.subscribedTopicNames(null), next -> next.groupId(""));
        invalid.forEach(change -> assertEquals(ErrorCode.INVALID_REQUEST,
                new ModernConsumer(scenario, "b").with(change).tryHeartbeat()));
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(-2).tryHeartbeat());
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(-3).tryHeartbeat());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.epoch(-1).tryHeartbeat());
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(0).claim("orders", 0).tryHeartbeat());
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR, b.reset()
                .with(next -> next.subscribedTopicNames(Collections.nCopies(1_000_000, "orders"))).tryHeartbeat());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, a.with(next -> next.groupId("other")).tryHeartbeat());
        assertEquals(records, scenario.log.records().size());
    }

    @Test
    void aLoadedGroupWithAStaleTargetContinuesAboveTheBudget() {
        stabilize(scenario, a, b);
        b.leave(-1);
        scenario.budget(1);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
    }

    @Test
    void theMemberThatSubscribesToTooManyPartitionsIsRejectedAndNotTheOthers() {
        scenario.metadata.topic("wide", 2_000);
        scenario.budget(50_000);
        a.heartbeat();
        assertEquals(ErrorCode.POLICY_VIOLATION, b.subscribe("wide").tryHeartbeat());
        scenario.pass(INTERVAL_MS);
        assertEquals(2, a.heartbeat().epoch());
    }
}
