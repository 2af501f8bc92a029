package dev.seedlog.server.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.server.service.FailureResponses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupFailureResponsesTest {

    @Test
    void everyVersionWithAnErrorFieldReturnsTheError() {
        FailureResponses all = new FailureResponses();
        all.add(Api.JOIN_GROUP, GroupMembershipHandlers::joinFailed, JoinGroupRequest.builder().build());
        all.addPlain(Api.SYNC_GROUP, SyncGroupResponse::ofError);
        all.addPlain(Api.HEARTBEAT, HeartbeatResponse::ofError);
        all.addPlain(Api.LEAVE_GROUP, LeaveGroupResponse::ofError);
        all.addPlain(Api.LIST_GROUPS, ListGroupsResponse::ofError);
        all.addPlain(Api.OFFSET_DELETE, OffsetDeleteResponse::ofError);
        all.add(Api.OFFSET_FETCH, OffsetFetchHandler::failed, OffsetFetchRequest.builder().groups(List.of(
                OffsetFetchRequest.OffsetFetchRequestGroup.builder().groupId("g").build())).build());
        all.add(Api.DESCRIBE_GROUPS, GroupAdminHandlers::describeFailed,
                DescribeGroupsRequest.builder().groups(List.of("g")).build());
        all.add(Api.DELETE_GROUPS, GroupAdminHandlers::deleteFailed,
                DeleteGroupsRequest.builder().groupsNames(List.of("g")).build());
        all.add(Api.OFFSET_COMMIT, OffsetCommitHandler::failed, OffsetCommitRequest.builder().topics(List.of(
                OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().build())).build()))
                .build());
        all.add(Api.TXN_OFFSET_COMMIT, TxnOffsetCommitHandler::failed, TxnOffsetCommitRequest.builder().topics(List.of(
                TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                        TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition.builder().build())).build()))
                .build());

        assertEquals(List.of("OFFSET_FETCH 1"), all.check());
    }
}
