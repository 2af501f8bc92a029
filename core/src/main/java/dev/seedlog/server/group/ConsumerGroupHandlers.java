package dev.seedlog.server.group;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.consumer.ConsumerGroups;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.AuthorizedOperations;
import dev.seedlog.server.service.CommandReplies;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ConsumerGroupDescribeRequest;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.function.Predicate;

/**
 * Handles the consumer group APIs (KIP-848):
 *
 * <ul>
 * <li>ConsumerGroupHeartbeat, versions 0 and 1. In version 1, the client chooses its member id, and may send a regular
 *     expression.
 * <li>ConsumerGroupDescribe, versions 0 and 1. Version 1 reports which protocol each member uses (KIP-1099).
 * </ul>
 */
final class ConsumerGroupHandlers {

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final DynamicGroupConfig settings;
    private final Grants grants;

    ConsumerGroupHandlers(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, DynamicGroupConfig settings,
            Grants grants) {
        this.coordinators = coordinators;
        this.settings = settings;
        this.grants = grants;
    }

    void register(ApiTable apis) {
        apis.serve(Api.CONSUMER_GROUP_HEARTBEAT, ConsumerGroupHeartbeatRequest::read)
                .ownedByCoordinatorOf(ConsumerGroupHeartbeatRequest::groupId)
                .needs(AclOperation.READ, ResourceType.GROUP, ConsumerGroupHeartbeatRequest::groupId)
                .filteredBy(ConsumerGroupFilters.HEARTBEAT)
                .failsWithErrorCode(ConsumerGroupHeartbeatResponse::ofError).handledBy(this::heartbeat);
        apis.serve(Api.CONSUMER_GROUP_DESCRIBE, ConsumerGroupDescribeRequest::read)
                .ownedByShards(GroupSplitter.ofIds(ConsumerGroupDescribeRequest::groupIds,
                        (request, ids) -> request.toBuilder().groupIds(ids).build(),
                        ConsumerGroupDescribeResponse::groups,
                        ConsumerGroupHandlers::described))
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).filteredBy(ConsumerGroupFilters.DESCRIBE)
                .failsWith(ConsumerGroupHandlers::describeFailed).handledBy(this::describe);
    }

    private void heartbeat(RequestContext context, ConsumerGroupHeartbeatRequest request) {
        if (!isEnabled()) {
            context.respond(ConsumerGroupHeartbeatResponse.ofError(ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        Reply<ConsumerGroupHeartbeatResponse> reply = CommandReplies.of(context,
                rejection -> ConsumerGroupHeartbeatResponse.builder().errorCode(rejection.error().code())
                        .errorMessage(rejection.message()).build());
        // A scan of the topics can keep this predicate, so it must not refer to the request.
        ClientInfo client = context.client();
        Predicate<String> mayDescribe =
                topic -> grants.on(client, AclOperation.DESCRIBE, ResourceType.TOPIC, topic) != null;
        coordinators.submit(request.groupId(), groups -> groups.of(ConsumerGroups.class)
                .heartbeat(request, context.version(), GroupMembershipHandlers.identityOf(context), mayDescribe)
                .by(client.user()), reply);
    }

    private void describe(RequestContext context, ConsumerGroupDescribeRequest request) {
        if (!isEnabled()) {
            context.respond(describeFailed(request, context.version(), ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        int operations = AuthorizedOperations.onGroup(request.includeAuthorizedOperations());
        GroupAdminHandlers.describeEach(context, coordinators, request.groupIds(),
                (groups, groupId) -> groups.of(ConsumerGroups.class).describe(groupId),
                ConsumerGroupHandlers::notDescribed,
                groups -> described(groups.stream().map(group -> group.errorCode() != ErrorCode.NONE.code() ? group
                        : group.toBuilder().authorizedOperations(operations).build()).toList()));
    }

    private static ConsumerGroupDescribeResponse described(List<ConsumerGroupDescribeResponse.DescribedGroup> groups) {
        return ConsumerGroupDescribeResponse.builder().groups(groups).build();
    }

    private boolean isEnabled() {
        return settings.isEnabled(ConsumerGroups.TYPE_NAME, SupportedFeatures.GROUP);
    }

    static ConsumerGroupDescribeResponse.DescribedGroup notDescribed(String groupId, Rejection rejection) {
        return ConsumerGroupDescribeResponse.DescribedGroup.builder().groupId(groupId)
                .errorCode(rejection.error().code()).errorMessage(rejection.message()).build();
    }

    /** The response if an entire ConsumerGroupDescribe request fails. */
    private static WireMessage describeFailed(ConsumerGroupDescribeRequest request, short version, ErrorCode error) {
        return described(request.groupIds().stream().map(id -> notDescribed(id, Rejection.of(error))).toList());
    }
}
