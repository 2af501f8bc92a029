package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupExpirationTest {

    private static final long AFTER_RETENTION_MS = GroupScenario.RETENTION_MS + 2 * GroupScenario.RETENTION_CHECK_MS;

    private final GroupScenario scenario = new GroupScenario();
    private final Participant ada = scenario.participant("ada");

    @Test
    void onlyEmptyGroupsAreDeletedAndTheirOffsetsWithThem() {
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND.code(), scenario.delete(GroupScenario.GROUP));
        stable();
        ada.commit("orders", 4);
        assertEquals(ErrorCode.NON_EMPTY_GROUP.code(), scenario.delete(GroupScenario.GROUP));
        ada.leave();
        assertEquals(ErrorCode.NONE.code(), scenario.delete(GroupScenario.GROUP));
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(List.of(), scenario.list(List.of(), List.of()));
        scenario.failOver();
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(List.of(), scenario.list(List.of(), List.of()));
    }

    @Test
    void offsetsWithoutMembersExpireAfterTheirCommit() {
        ada.commit("orders", 4);
        scenario.pass(GroupScenario.RETENTION_MS / 2);
        ada.commit("refunds", 5);
        scenario.pass(GroupScenario.RETENTION_MS / 2 + 2 * GroupScenario.RETENTION_CHECK_MS);
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(5, scenario.committed("refunds"));
        scenario.pass(AFTER_RETENTION_MS);
        assertEquals(-1, scenario.committed("refunds"));
        assertEquals(List.of(), scenario.list(List.of(), List.of()), "the group is deleted");
    }

    /** KAFKA-19163. */
    @Test
    void aGroupWithOffsetsInAnOpenTransactionStays() {
        ada.commit("orders", 4);
        scenario.commitInTransaction(7, "orders", 5);
        scenario.pass(AFTER_RETENTION_MS);
        assertEquals(4, scenario.committed("orders"));
        scenario.endTransaction(7, true);
        assertEquals(5, scenario.committed("orders"));
        scenario.commitInTransaction(8, "orders", 6);
        assertEquals(ErrorCode.NONE.code(), scenario.delete(GroupScenario.GROUP));
        scenario.endTransaction(8, true);
        assertEquals(-1, scenario.committed("orders"), "deleted offsets do not return");
    }

    @Test
    void theRetentionTimeOfACommitPrevails() {
        ada.committing("orders", 4, "", 90_000, 4);
        scenario.failOver();
        scenario.pass(90_000 + 2 * GroupScenario.RETENTION_CHECK_MS);
        assertEquals(-1, scenario.committed("orders"));
    }

    @Test
    void offsetsOfAGroupExpireAfterItsLastMemberLeft() {
        stable();
        ada.commit("orders", 4);
        beat(AFTER_RETENTION_MS);
        assertEquals(4, scenario.committed("orders"), "the group still has a subscriber of the topic");
        ada.leave();
        scenario.pass(GroupScenario.RETENTION_MS - GroupScenario.RETENTION_CHECK_MS);
        assertEquals(4, scenario.committed("orders"));
        scenario.pass(3 * GroupScenario.RETENTION_CHECK_MS);
        assertEquals(-1, scenario.committed("orders"));
    }

    @Test
    void offsetsOfUnsubscribedTopicsExpire() {
        stable();
        ada.commit("orders", 4);
        ada.commit("refunds", 5);
        beat(AFTER_RETENTION_MS);
        assertEquals(4, scenario.committed("orders"));
        assertEquals(-1, scenario.committed("refunds"));
    }

    @Test
    void offsetsEndWithTheirTopic() {
        ada.commit("orders", 4);
        ada.commit("refunds", 5);
        scenario.deleteTopic("orders", "refunds");
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(5, scenario.committed("refunds"));
    }

    @Test
    void singleOffsetsAreDeletedUnlessTheirTopicIsRead() {
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, Participant.rejectionOf(deleting("orders")));
        stable();
        ada.commit("orders", 4);
        ada.commit("refunds", 5);
        assertEquals(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code(), partition(deleting("orders")).errorCode());
        assertEquals(ErrorCode.NONE.code(), partition(deleting("refunds")).errorCode());
        assertEquals(4, scenario.committed("orders"));
        assertEquals(-1, scenario.committed("refunds"));
    }

    @Test
    void keepsOffsetsOfOtherProtocolTypesWithMembers() {
        ada.protocolType("connect");
        stable();
        ada.commit("orders", 4);
        assertEquals(ErrorCode.NON_EMPTY_GROUP, Participant.rejectionOf(deleting("orders")));
        ada.leave();
        assertEquals(ErrorCode.NONE.code(), partition(deleting("orders")).errorCode());
        assertEquals(-1, scenario.committed("orders"));
    }

    @Test
    void groupsAreListedByStateAndType() {
        stable();
        assertEquals(List.of(GroupScenario.GROUP), scenario.list(List.of(), List.of()));
        assertEquals(List.of(GroupScenario.GROUP), scenario.list(List.of("stable", "Dead"), List.of("Classic")));
        assertEquals(List.of(), scenario.list(List.of("Empty"), List.of()));
        assertEquals(List.of(), scenario.list(List.of(), List.of("consumer")));
    }

    @Test
    void describesMembersAndTheMetadataOfStableGroups() {
        RecordingReply<JoinGroupResponse> join = ada.joinWithId();
        DescribeGroupsResponse.DescribedGroup joining = scenario.describing(GroupScenario.GROUP, true).response();
        assertEquals("PreparingRebalance", joining.groupState());
        assertEquals(0, joining.members().get(0).memberMetadata().lengthBytes());
        scenario.pass(GroupScenario.DELAY_MS);
        ada.hears(join);
        ada.sync(Map.of(ada, "p0"));

        DescribeGroupsResponse.DescribedGroup stable = scenario.describing(GroupScenario.GROUP, true).response();
        assertEquals("Stable", stable.groupState());
        assertEquals("consumer", stable.protocolType());
        assertEquals("range", stable.protocolData());
        DescribeGroupsResponse.DescribedGroupMember member = stable.members().get(0);
        assertEquals("ada", member.clientId());
        assertEquals("/10.0.0.1", member.clientHost());
        assertEquals("p0", GroupScenario.text(member.memberAssignment()));
    }

    @Test
    void describesUnknownGroupsAsDeadOrNotFoundByVersion() {
        DescribeGroupsResponse.DescribedGroup old = scenario.describing("nobody", false).response();
        assertEquals("Dead", old.groupState());
        assertEquals(ErrorCode.NONE.code(), old.errorCode());
        DescribeGroupsResponse.DescribedGroup fresh = scenario.describing("nobody", true).response();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND.code(), fresh.errorCode());
        assertTrue(fresh.errorMessage().contains("nobody"));
    }

    private RecordingReply<OffsetDeleteResponse> deleting(String topic) {
        OffsetDeleteRequest request = OffsetDeleteRequest.builder().groupId(GroupScenario.GROUP).topics(List.of(
                OffsetDeleteRequest.OffsetDeleteRequestTopic.builder().name(topic).partitions(List.of(
                        OffsetDeleteRequest.OffsetDeleteRequestPartition.builder().partitionIndex(0).build()))
                        .build()))
                .build();
        RecordingReply<OffsetDeleteResponse> reply = scenario.submit(groups -> groups.deleteOffsets(request));
        scenario.settle();
        return reply;
    }

    private static OffsetDeleteResponse.OffsetDeleteResponsePartition partition(
            RecordingReply<OffsetDeleteResponse> reply) {
        return reply.response().topics().get(0).partitions().get(0);
    }

    private void beat(long millis) {
        for (long left = millis; left > 0; left -= GroupScenario.SESSION_MS / 2) {
            scenario.pass(GroupScenario.SESSION_MS / 2);
            assertEquals(ErrorCode.NONE, ada.heartbeat());
        }
    }

    private void stable() {
        RecordingReply<JoinGroupResponse> join = ada.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        ada.hears(join);
        ada.sync(Map.of(ada, "p0"));
    }

    @Test
    void deletingATopicDeletesItsPendingTransactionalOffsets() {
        scenario.commitInTransaction(7, "orders", 5);
        scenario.commitInTransaction(7, "refunds", 6);
        scenario.deleteTopic("orders", "refunds");
        scenario.endTransaction(7, true);
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(6, scenario.committed("refunds"));
    }
}
