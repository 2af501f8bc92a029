package dev.seedlog.server.group;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import java.util.LinkedHashSet;
import java.util.List;

/** Registers the classic group APIs and the APIs that are common to all group types. */
final class GroupApis {

    private GroupApis() {
    }

    static void register(ApiTable apis, BrokerShard shard, CoordinatorRuntime<GroupRecord, GroupStateMachine> groups,
            ShareStateChanges shareStates) {
        registerMembership(apis, new GroupMembershipHandlers(groups, shard.partitions().grants()));
        registerOffsets(apis, shard, groups);
        GroupAdminHandlers admin = new GroupAdminHandlers(groups, shareStates, shard.authorizer(), shard.turnBudget(),
                shard.env().faults());
        apis.serve(Api.DESCRIBE_GROUPS, DescribeGroupsRequest::read)
                .ownedByShards(GroupSplitter.ofIds(DescribeGroupsRequest::groups,
                        (request, ids) -> request.toBuilder().groups(ids).build(), DescribeGroupsResponse::groups,
                        results -> DescribeGroupsResponse.builder().groups(results).build()))
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(GroupFilters.OPERATIONS)
                .failsWith(GroupAdminHandlers::describeFailed).handledBy(admin::describe);
        apis.serve(Api.LIST_GROUPS, ListGroupsRequest::read)
                .ownedByShards(new ListGroupsSplitter())
                .filteredBy(GroupFilters.LIST)
                .failsWithErrorCode(ListGroupsResponse::ofError).handledBy(admin::list);
        // A duplicate group is deleted once, and has one result.
        apis.serve(Api.DELETE_GROUPS, DeleteGroupsRequest::read)
                .ownedByShards(GroupSplitter.ofIds(request -> List.copyOf(new LinkedHashSet<>(request.groupsNames())),
                        (DeleteGroupsRequest request, List<String> ids) -> request.toBuilder().groupsNames(ids).build(),
                        DeleteGroupsResponse::results,
                        results -> DeleteGroupsResponse.builder().results(results).build()))
                .needs(AclOperation.DELETE, ResourceType.GROUP)
                .failsWith(GroupAdminHandlers::deleteFailed).handledBy(admin::delete);
    }

    private static void registerMembership(ApiTable apis, GroupMembershipHandlers members) {
        apis.serve(Api.JOIN_GROUP, JoinGroupRequest::read)
                .ownedByCoordinatorOf(JoinGroupRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, JoinGroupRequest::groupId)
                .failsWith(GroupMembershipHandlers::joinFailed).handledBy(members::join);
        apis.serve(Api.SYNC_GROUP, SyncGroupRequest::read)
                .ownedByCoordinatorOf(SyncGroupRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, SyncGroupRequest::groupId)
                .failsWithErrorCode(SyncGroupResponse::ofError).handledBy(members::sync);
        apis.serve(Api.HEARTBEAT, HeartbeatRequest::read)
                .ownedByCoordinatorOf(HeartbeatRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, HeartbeatRequest::groupId)
                .failsWithErrorCode(HeartbeatResponse::ofError).handledBy(members::heartbeat);
        apis.serve(Api.LEAVE_GROUP, LeaveGroupRequest::read)
                .ownedByCoordinatorOf(LeaveGroupRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, LeaveGroupRequest::groupId)
                .failsWithErrorCode(LeaveGroupResponse::ofError).handledBy(members::leave);
    }

    private static void registerOffsets(ApiTable apis, BrokerShard shard,
            CoordinatorRuntime<GroupRecord, GroupStateMachine> groups) {
        apis.serve(Api.OFFSET_COMMIT, OffsetCommitRequest::read)
                .ownedByCoordinatorOf(OffsetCommitRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, OffsetCommitRequest::groupId)
                .filteredBy(OffsetFilters.COMMIT)
                .failsWith(OffsetCommitHandler::failed)
                .handledBy(new OffsetCommitHandler(groups, shard.metadata())::handle);
        apis.serve(Api.OFFSET_FETCH, OffsetFetchRequest::read)
                .ownedByShards(new OffsetFetchSplitter())
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(new OffsetFetchFilter())
                .failsWith(OffsetFetchHandler::failed)
                .handledBy(new OffsetFetchHandler(groups, shard.metadata())::handle);
        apis.serve(Api.OFFSET_DELETE, OffsetDeleteRequest::read)
                .ownedByCoordinatorOf(OffsetDeleteRequest::groupId)
                .needs(AclOperation.DELETE, ResourceType.GROUP, OffsetDeleteRequest::groupId)
                .filteredBy(OffsetFilters.DELETE)
                .failsWithErrorCode(OffsetDeleteResponse::ofError)
                .handledBy(new OffsetDeleteHandler(groups, shard.metadata())::handle);
        apis.serve(Api.TXN_OFFSET_COMMIT, TxnOffsetCommitRequest::read)
                .ownedByCoordinatorOf(TxnOffsetCommitRequest::groupId)
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, TxnOffsetCommitRequest::transactionalId)
                .needs(AclOperation.READ, ResourceType.GROUP, TxnOffsetCommitRequest::groupId)
                .filteredBy(OffsetFilters.COMMIT_IN_TRANSACTION)
                .failsWith(TxnOffsetCommitHandler::failed)
                .handledBy(new TxnOffsetCommitHandler(groups, shard.metadata(), shard.replicas(),
                        shard.partitions().grants(), shard.verifier())::handle);
    }
}
