package dev.seedlog.group;

import static dev.seedlog.group.ModernConsumer.INTERVAL_MS;
import static dev.seedlog.group.ModernConsumer.SESSION_MS;
import static dev.seedlog.group.ModernConsumer.stabilize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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

    private final GroupStory story = new GroupStory();
    private final ModernConsumer a = new ModernConsumer(story, "a");
    private final ModernConsumer b = new ModernConsumer(story, "b");

    ConsumerGroupTest() {
        story.metadata.topic("orders", 2);
    }

    /** Leaves a at epoch 2 with both partitions, of which it must revoke orders-1 for b. */
    private void beginHandOver() {
        a.heartbeat();
        story.pass(INTERVAL_MS);
        b.heartbeat();
        assertEquals("orders-0", a.heartbeat().assigned());
    }

    @Test
    void theFirstMemberGetsAllPartitionsWithItsJoin() {
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
        assertEquals(2, a.epoch());
        assertEquals("Stable", story.consumerGroup().groupState());
        assertEquals(List.of(GroupStory.GROUP), story.list(List.of("stable"), List.of("Consumer")));
    }

    @Test
    void aNewOwnerWaitsUntilTheOldOneHasRevoked() {
        beginHandOver();
        assertEquals(2, a.heartbeat().epoch());
        assertEquals("", b.heartbeat().assigned());
        assertEquals("Reconciling", story.consumerGroup().groupState());

        assertEquals(3, a.revoke().heartbeat().epoch());
        assertEquals("orders-1", b.heartbeat().assigned());
        assertEquals("Stable", story.consumerGroup().groupState());
    }

    @Test
    void aPartitionThatReturnsDuringItsRevocationKeepsItsOwner() {
        beginHandOver();
        b.leave(-1);
        assertEquals("orders-0", a.heartbeat().assigned());
        assertEquals("orders-0 orders-1", a.revoke().heartbeat().assigned());

        story.pass(INTERVAL_MS);
        assertEquals("", b.heartbeat().assigned(), "KAFKA-16147");
    }

    @Test
    void joinsWithinTheAssignmentIntervalShareOneTarget() {
        a.heartbeat();
        b.heartbeat();
        new ModernConsumer(story, "c").heartbeat();
        assertEquals("Assigning", story.consumerGroup().groupState());
        assertEquals(2, b.epoch());

        story.pass(INTERVAL_MS);
        assertEquals(4, b.heartbeat().epoch());
    }

    @Test
    void aHeartbeatWithoutChangesWritesNothingAndRepeatsNoAssignment() {
        a.heartbeat();
        int records = story.log.records().size();
        var response = a.send(ConsumerGroupHeartbeatRequest.builder().groupId(GroupStory.GROUP).memberId("a")
                .memberEpoch(2).build()).response();
        assertNull(response.assignment());
        assertEquals(5_000, response.heartbeatIntervalMs());
        assertEquals(records, story.log.records().size());
    }

    @Test
    void aResponseWaitsUntilItsAssignmentIsCommitted() {
        story.holdCommits();
        var first = a.send();
        var retry = a.send();
        assertFalse(first.isDone() || retry.isDone());
        story.commit();
        assertEquals(first.response(), retry.response());
    }

    @Test
    void aMemberSurvivesAnyNumberOfLostResponses() {
        a.heartbeat();
        for (int partitions = 3; partitions <= 5; partitions++) {
            story.metadata.topic("orders", partitions);
            a.send();
        }
        assertEquals(5, a.heartbeat().owned().size());
        assertEquals(5, a.epoch());
    }

    @Test
    void otherEpochsAreFencedAndTheMemberCanJoinAgain() {
        stabilize(story, a, b);
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(4).tryHeartbeat());
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(1).tryHeartbeat());
        assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.epoch(2).claim("orders", 1).tryHeartbeat());

        assertEquals("orders-0", a.reset().heartbeat().assigned(), "KAFKA-19233");
        assertEquals(3, a.epoch());
    }

    @Test
    void aClaimGainsNoPartition() {
        stabilize(story, a, b);
        assertEquals("orders-0", a.claim("orders", 1).claim("orders", Integer.MAX_VALUE).heartbeat().assigned());
        assertEquals("orders-1", b.heartbeat().assigned());
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSession() {
        stabilize(story, a, b);
        story.pass(SESSION_MS - 100);
        assertEquals("orders-0", a.heartbeat().assigned());
        story.pass(100);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.tryHeartbeat());
    }

    @Test
    void aMemberThatDoesNotRevokeIsRemovedAfterItsRebalanceTimeoutAlsoByTheNextCoordinator() {
        beginHandOver();
        story.failOver();
        for (int waitedMs = 0; waitedMs < GroupStory.REBALANCE_MS; waitedMs += 10_000) {
            a.heartbeat();
            assertEquals("", b.heartbeat().assigned());
            story.pass(10_000);
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.tryHeartbeat());
        assertEquals("orders-0 orders-1", b.heartbeat().assigned());
    }

    @Test
    void aStaticMemberReturnsToItsPartitionsWithoutARebalance() {
        stabilize(story, a, b.instance("host-b"));
        ModernConsumer next = new ModernConsumer(story, "next").instance("host-b");
        assertEquals(ErrorCode.UNRELEASED_INSTANCE_ID, next.tryHeartbeat());
        assertEquals("orders-1", b.reset().heartbeat().assigned(), "the holder itself may join again");

        assertEquals(ErrorCode.NONE, b.leave(-2));
        assertEquals("orders-0", a.heartbeat().assigned());
        assertEquals("orders-1", next.heartbeat().assigned());
        assertEquals(3, story.consumerGroup().groupEpoch());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, b.epoch(3).tryHeartbeat());
    }

    @Test
    void aStaticMemberThatDoesNotReturnLosesItsPartitions() {
        stabilize(story, a, b.instance("host-b"));
        b.leave(-2);
        story.pass(SESSION_MS / 2);
        a.heartbeat();
        story.pass(SESSION_MS / 2);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
    }

    @Test
    void theGroupFollowsItsTopics() {
        a.subscribe("orders", "later").heartbeat();
        story.metadata.topic("unrelated", 1);
        assertEquals(2, a.heartbeat().epoch());
        story.metadata.topic("later", 1);
        assertEquals("orders-0 orders-1 later-0", a.heartbeat().assigned());
        story.metadata.delete("orders");
        assertEquals("later-0", a.heartbeat().assigned());
    }

    @Test
    void aStaleTargetDoesNotKeepAnUnsubscribedTopic() {
        stabilize(story, a, b);
        assertEquals("", a.subscribe("other").heartbeat().assigned());
        assertEquals("Assigning", story.consumerGroup().groupState());
    }

    @Test
    void aRevokingMemberLosesADroppedTopicAtOnceAndOwnsItUntilItHasRevoked() {
        story.metadata.topic("other", 1);
        a.subscribe("orders", "other").heartbeat();
        b.heartbeat();
        story.pass(INTERVAL_MS);
        assertTrue(a.heartbeat().assigned().contains("other-0"));
        assertNotEquals(String.join(" ", a.owned()), a.assigned(), "it revokes for the new member");
        assertFalse(a.subscribe("orders").heartbeat().assigned().contains("other-0"), "KAFKA-19431");
        story.failOver();
        story.pass(INTERVAL_MS);
        assertEquals("", b.subscribe("other").heartbeat().assigned());
        a.revoke().heartbeat();
        assertEquals("other-0", b.heartbeat().assigned());
    }

    @Test
    void theGroupUsesTheAssignorThatMostMembersPrefer() {
        a.heartbeat();
        assertEquals("uniform", story.consumerGroup().assignorName());
        assertEquals(3, a.with(next -> next.serverAssignor("range")).heartbeat().epoch());
        assertEquals("range", story.consumerGroup().assignorName());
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
        story.failOver();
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
        for (long waitedMs = 0; waitedMs < 2 * GroupStory.RETENTION_MS; waitedMs += 30_000) {
            story.pass(30_000);
            a.heartbeat();
        }
        assertEquals(ErrorCode.NON_EMPTY_GROUP.code(), story.delete(GroupStory.GROUP));
        a.leave(-1);
        story.failOver();
        story.pass(GroupStory.RETENTION_MS - 1_000);
        assertEquals(42, story.committed("orders"));

        story.pass(GroupStory.RETENTION_CHECK_MS + 1_000);
        assertEquals(-1, story.committed("orders"));
        assertEquals(0, story.sizeBytes());
    }

    @Test
    void aCompactedLogLoadsWithoutTheRecordThatReleasedAPartition() {
        stabilize(story, a, b);
        story.metadata.topic("orders", 3);
        stabilize(story, a, b);
        // Compaction has removed the middle records of a, but not yet its first one (KAFKA-19862).
        List<GroupRecord> ofA = story.log.records().stream().filter(record -> record
                .key() instanceof ConsumerGroupCurrentMemberAssignmentKey key && key.memberId().equals("a")).toList();
        story.failOver(record -> !ofA.subList(1, ofA.size() - 1).contains(record));

        assertEquals(ErrorCode.NONE, a.leave(-1));
        story.pass(INTERVAL_MS);
        assertEquals("", new ModernConsumer(story, "c").subscribe("none").heartbeat().assigned());
        assertEquals(3, b.heartbeat().owned().size());
    }

    @Test
    void theNextCoordinatorCompletesATargetOfWhichOnlySomeBatchesSurvived() {
        a.heartbeat();
        story.pass(INTERVAL_MS);
        b.heartbeat();
        List<GroupRecord> records = List.copyOf(story.log.records());
        int lastTarget = records.size() - 3;
        assertEquals(CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER, records.get(lastTarget).type());
        story.failOver(record -> records.indexOf(record) < lastTarget);

        stabilize(story, a, b.reset());
        assertEquals(List.of("orders-0", "orders-1"), List.of(a.assigned(), b.assigned()));
    }

    @Test
    void aCoordinatorUnloadsWithAPendingWrite() {
        a.heartbeat();
        story.holdCommits();
        var pending = b.send();
        story.failOver();
        assertEquals(ErrorCode.NOT_COORDINATOR, Participant.rejectionOf(pending), "KAFKA-20115, KAFKA-20634");
        story.commit();
        assertEquals(1, story.consumerGroup().members().size());
    }

    @Test
    void invalidHeartbeatsChangeNothing() {
        a.heartbeat();
        int records = story.log.records().size();
        List<Consumer<ConsumerGroupHeartbeatRequest.Builder>> invalid = List.of(next -> next.memberId(""),
                next -> next.instanceId(""), next -> next.rackId(" "), next -> next.rebalanceTimeoutMs(-1),
                next -> next.subscribedTopicNames(null), next -> next.groupId(""));
        invalid.forEach(change -> assertEquals(ErrorCode.INVALID_REQUEST,
                new ModernConsumer(story, "b").with(change).tryHeartbeat()));
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(-2).tryHeartbeat());
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(-3).tryHeartbeat());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.epoch(-1).tryHeartbeat());
        assertEquals(ErrorCode.INVALID_REQUEST, b.epoch(0).claim("orders", 0).tryHeartbeat());
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR, b.reset()
                .with(next -> next.subscribedTopicNames(Collections.nCopies(1_000_000, "orders"))).tryHeartbeat());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, a.with(next -> next.groupId("other")).tryHeartbeat());
        assertEquals(records, story.log.records().size());
    }

    @Test
    void aLoadedGroupWithAStaleTargetContinuesAboveTheBudget() {
        stabilize(story, a, b);
        b.leave(-1);
        story.budget(1);
        assertEquals("orders-0 orders-1", a.heartbeat().assigned());
    }

    @Test
    void theMemberThatSubscribesToTooManyPartitionsIsRejectedAndNotTheOthers() {
        story.metadata.topic("wide", 2_000);
        story.budget(50_000);
        a.heartbeat();
        assertEquals(ErrorCode.POLICY_VIOLATION, b.subscribe("wide").tryHeartbeat());
        story.pass(INTERVAL_MS);
        assertEquals(2, a.heartbeat().epoch());
    }
}
