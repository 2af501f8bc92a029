package dev.seedlog.server.group;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.AuthorizedOperations;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.CommandReplies;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.server.service.ShareRequests;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ShareGroupDescribeRequest;
import dev.seedlog.wire.message.ShareGroupDescribeResponse;
import dev.seedlog.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.stream.Stream;

/** Handles ShareGroupHeartbeat and ShareGroupDescribe, each in version 1 (KIP-932). */
final class ShareGroupHandlers {

    private static final AccessFilter<ShareGroupHeartbeatRequest> TOPICS =
            (context, request, access, next, failure) -> {
                if (GroupFilters.maySubscribe(access, request.subscribedTopicNames())) {
                    next.handle(context, request);
                } else {
                    context.respond(ShareGroupHeartbeatResponse.ofError(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
                }
            };
    private static final ResponseFilter<ShareGroupDescribeRequest, ShareGroupDescribeResponse> ASSIGNED_TOPICS =
            (access, response) -> described(response.groups().stream().map(group -> visible(access, group)).toList());

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final ShareStateChanges changes;
    private final MetadataView metadata;

    ShareGroupHandlers(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, ShareStateChanges changes,
            MetadataView metadata) {
        this.coordinators = coordinators;
        this.changes = changes;
        this.metadata = metadata;
    }

    void register(ApiTable apis) {
        apis.serve(Api.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeatRequest::read)
                .ownedByCoordinatorOf(ShareGroupHeartbeatRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, ShareGroupHeartbeatRequest::groupId).filteredBy(TOPICS)
                .failsWithErrorCode(ShareGroupHeartbeatResponse::ofError).handledBy(this::heartbeat);
        apis.serve(Api.SHARE_GROUP_DESCRIBE, ShareGroupDescribeRequest::read)
                .ownedByShards(GroupSplitter.ofIds(ShareGroupDescribeRequest::groupIds,
                        (request, ids) -> request.toBuilder().groupIds(ids).build(), ShareGroupDescribeResponse::groups,
                        ShareGroupHandlers::described))
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(ASSIGNED_TOPICS)
                .failsWith(ShareGroupHandlers::describeFailed).handledBy(this::describe);
    }

    private void heartbeat(RequestContext context, ShareGroupHeartbeatRequest request) {
        Reply<ShareGroupHeartbeatResponse> reply = CommandReplies.of(context,
                rejection -> ShareGroupHeartbeatResponse.builder().errorCode(rejection.error().code())
                        .errorMessage(rejection.message()).build());
        Rejection invalid = ShareRequests.check(metadata.image(), request.groupId(), request.memberId());
        if (invalid != null) {
            reply.reject(invalid);
            return;
        }
        ClientIdentity client = GroupMembershipHandlers.identityOf(context);
        String user = context.client().user();
        coordinators.submit(request.groupId(),
                groups -> groups.of(ShareGroups.class).heartbeat(request, client).by(user),
                reply.forStep(result -> {
                    if (result.change() != null) {
                        changes.runUnattended(result.change(), user);
                    }
                    reply.respond(result.response());
                }));
    }

    private void describe(RequestContext context, ShareGroupDescribeRequest request) {
        if (!ShareRequests.areEnabled(metadata.image())) {
            context.respond(describeFailed(request, context.version(), ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        int operations = AuthorizedOperations.onGroup(request.includeAuthorizedOperations());
        GroupAdminHandlers.describeEach(context, coordinators, request.groupIds(),
                (groups, groupId) -> groups.of(ShareGroups.class).describe(groupId), ShareGroupHandlers::notDescribed,
                groups -> described(groups.stream().map(group -> group.errorCode() != ErrorCode.NONE.code() ? group
                        : group.toBuilder().authorizedOperations(operations).build()).toList()));
    }

    private static DescribedGroup visible(ClientAccess access, DescribedGroup group) {
        Stream<String> topics = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(ShareGroupDescribeResponse.TopicPartitions::topicName);
        if (!GroupFilters.mayDescribeAll(access, topics)) {
            return notDescribed(group.groupId(), GroupFilters.HIDDEN_TOPICS);
        }
        return group.toBuilder().authorizedOperations(
                Checks.operations(access, group.authorizedOperations(), ResourceType.GROUP, group.groupId())).build();
    }

    private static ShareGroupDescribeResponse described(List<DescribedGroup> groups) {
        return ShareGroupDescribeResponse.builder().groups(groups).build();
    }

    private static DescribedGroup notDescribed(String groupId, Rejection rejection) {
        return DescribedGroup.builder().groupId(groupId).errorCode(rejection.error().code())
                .errorMessage(rejection.message()).build();
    }

    private static WireMessage describeFailed(ShareGroupDescribeRequest request, short version, ErrorCode error) {
        return described(request.groupIds().stream().map(id -> notDescribed(id, Rejection.of(error))).toList());
    }
}
