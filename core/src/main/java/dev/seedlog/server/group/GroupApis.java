package dev.seedlog.server.group;

import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.ShardTools;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;

/** The rows of the APIs of consumer groups. The shard of the group coordinator handles them. */
public final class GroupApis {

    private GroupApis() {
    }

    /** Adds the rows. */
    public static void register(ApiTable apis, ShardTools tools) {
        registerMembership(apis, new GroupMembershipHandlers(tools.groups(), tools.partitions().grants()));
        registerOffsets(apis, tools);
        GroupAdminHandlers admin = new GroupAdminHandlers(tools.groups());
        apis.serve(Api.DESCRIBE_GROUPS, DescribeGroupsRequest::read)
                .ownedByShards(new DescribeGroupsSplitter())
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(GroupFilters.OPERATIONS)
                .failsWith(GroupAdminHandlers::describeFailed).handledBy(admin::describe);
        apis.serve(Api.LIST_GROUPS, ListGroupsRequest::read)
                .ownedByShards(new ListGroupsSplitter())
                .filteredBy(GroupFilters.LIST)
                .failsWith(GroupAdminHandlers::listFailed).handledBy(admin::list);
        apis.serve(Api.DELETE_GROUPS, DeleteGroupsRequest::read)
                .ownedByShards(new DeleteGroupsSplitter())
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
                .failsWith(GroupMembershipHandlers::syncFailed).handledBy(members::sync);
        apis.serve(Api.HEARTBEAT, HeartbeatRequest::read)
                .ownedByCoordinatorOf(HeartbeatRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, HeartbeatRequest::groupId)
                .failsWith(GroupMembershipHandlers::heartbeatFailed).handledBy(members::heartbeat);
        apis.serve(Api.LEAVE_GROUP, LeaveGroupRequest::read)
                .ownedByCoordinatorOf(LeaveGroupRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, LeaveGroupRequest::groupId)
                .failsWith(GroupMembershipHandlers::leaveFailed).handledBy(members::leave);
    }

    private static void registerOffsets(ApiTable apis, ShardTools tools) {
        apis.serve(Api.OFFSET_COMMIT, OffsetCommitRequest::read)
                .ownedByCoordinatorOf(OffsetCommitRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, OffsetCommitRequest::groupId)
                .filteredBy(OffsetFilters.COMMIT)
                .failsWith(OffsetCommitHandler::failed)
                .handledBy(new OffsetCommitHandler(tools.groups(), tools.metadata())::handle);
        apis.serve(Api.OFFSET_FETCH, OffsetFetchRequest::read)
                .ownedByShards(new OffsetFetchSplitter())
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(new OffsetFetchFilter())
                .failsWith(OffsetFetchHandler::failed)
                .handledBy(new OffsetFetchHandler(tools.groups(), tools.metadata())::handle);
        apis.serve(Api.OFFSET_DELETE, OffsetDeleteRequest::read)
                .ownedByCoordinatorOf(OffsetDeleteRequest::groupId)
                .needs(AclOperation.DELETE, ResourceType.GROUP, OffsetDeleteRequest::groupId)
                .filteredBy(OffsetFilters.DELETE)
                .failsWith(OffsetDeleteHandler::failed)
                .handledBy(new OffsetDeleteHandler(tools.groups(), tools.metadata())::handle);
        apis.serve(Api.TXN_OFFSET_COMMIT, TxnOffsetCommitRequest::read)
                .ownedByCoordinatorOf(TxnOffsetCommitRequest::groupId)
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, TxnOffsetCommitRequest::transactionalId)
                .needs(AclOperation.READ, ResourceType.GROUP, TxnOffsetCommitRequest::groupId)
                .filteredBy(OffsetFilters.COMMIT_IN_TRANSACTION)
                .failsWith(TxnOffsetCommitHandler::failed)
                .handledBy(new TxnOffsetCommitHandler(tools)::handle);
    }
}
