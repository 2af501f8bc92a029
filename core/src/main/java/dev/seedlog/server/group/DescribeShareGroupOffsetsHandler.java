package dev.seedlog.server.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.LeaderOffsets;
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.server.service.ShareRequests;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApis;
import dev.seedlog.share.StateItem;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsRequest;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeShareGroupOffsets, versions 0 and 1. The start offsets come from the share coordinators. Version 1
 * adds the lag (KIP-1226), which also requires querying the partition leaders.
 */
final class DescribeShareGroupOffsetsHandler {

    private static final short FIRST_VERSION_WITH_LAG = 1;
    /** The memory of a partition on its way: its call, its results and its part of the response. */
    private static final int PARTITION_BYTES = 512;

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final ShareStateClient states;
    private final LeaderOffsets leaders;
    private final BrokerShard shard;

    DescribeShareGroupOffsetsHandler(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators,
            ShareStateClient states, BrokerShard shard) {
        this.coordinators = coordinators;
        this.states = states;
        this.leaders = new LeaderOffsets(shard.metadata(), shard.brokers());
        this.shard = shard;
    }

    void register(ApiTable apis) {
        apis.serve(Api.DESCRIBE_SHARE_GROUP_OFFSETS, DescribeShareGroupOffsetsRequest::read)
                .ownedByShards(new GroupSplitter<>(DescribeShareGroupOffsetsRequest::groups,
                        DescribeShareGroupOffsetsRequestGroup::groupId,
                        (request, groups) -> request.toBuilder().groups(groups).build(),
                        DescribeShareGroupOffsetsResponse::groups, DescribeShareGroupOffsetsHandler::response))
                .needs(AclOperation.DESCRIBE, ResourceType.GROUP).failsWith(DescribeShareGroupOffsetsHandler::failed)
                .handledBy(this::handle);
    }

    private void handle(RequestContext context, DescribeShareGroupOffsetsRequest request) {
        if (!ShareRequests.areEnabled(shard.metadata().image())) {
            context.respond(failed(request, context.version(), ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        ResultCollector<DescribeShareGroupOffsetsResponseGroup> results =
                new ResultCollector<>(context, groups -> context.respond(response(groups)));
        for (DescribeShareGroupOffsetsRequestGroup group : request.groups()) {
            Description description = new Description(context, group.groupId(),
                    results.next(rejection -> DescribeShareGroupOffsetsResponseGroup.builder().groupId(group.groupId())
                            .errorCode(rejection.error().code()).errorMessage(Rejection.textOf(rejection)).build()));
            if (group.topics() != null) {
                description.describe(group.topics());
            } else {
                coordinators.submit(group.groupId(),
                        groups -> groups.of(ShareGroups.class).initializedPartitions(group.groupId()),
                        context.guard(Reply.of(description::describeAll, description.reply::reject)));
            }
        }
        results.allAsked();
    }

    /** Gathers the offsets for one group in the request. */
    private final class Description {
        private final RequestContext context;
        private final String groupId;
        private final Reply<DescribeShareGroupOffsetsResponseGroup> reply;
        private final ClientAccess access;
        private final TopicsImage topics = shard.metadata().image().topics();

        private Description(RequestContext context, String groupId,
                Reply<DescribeShareGroupOffsetsResponseGroup> reply) {
            this.context = context;
            this.groupId = groupId;
            this.reply = reply;
            this.access = new ClientAccess(shard.authorizer(), shard.metadata(), context);
        }

        private void describeAll(Assignment<Uuid> initialized) {
            describe(context.holdsTooMuch() ? List.of() : initialized
                    .filter((id, partition) -> topics.topic(id) != null)
                    .mapTopics((id, partitions, epochs) -> DescribeShareGroupOffsetsRequestTopic.builder()
                            .topicName(requireNonNull(topics.topic(id)).name()).partitions(partitions).build())
                    .stream().filter(each -> access.has(AclOperation.DESCRIBE, ResourceType.TOPIC, each.topicName()))
                    .toList());
        }

        private void describe(List<DescribeShareGroupOffsetsRequestTopic> wanted) {
            context.hold(PARTITION_BYTES * wanted.stream().mapToLong(each -> each.partitions().size()).sum());
            if (context.holdsTooMuch()) {
                reply.reject(new Rejection(ErrorCode.MESSAGE_TOO_LARGE, RequestContext.RESPONSE_FULL));
                return;
            } else if (groupId.isEmpty() && !wanted.isEmpty()) {
                reply.reject(Rejection.of(ErrorCode.INVALID_GROUP_ID));
                return;
            }
            SortedMap<TopicPartitionId, ShareState> asked = new TreeMap<>();
            for (DescribeShareGroupOffsetsRequestTopic each : wanted) {
                TopicImage topic = topics.topic(each.topicName());
                if (access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, each.topicName()) && topic != null) {
                    each.partitions().stream().filter(partition -> topic.partition(partition) != null).forEach(
                            partition -> asked.put(new TopicPartitionId(topic.id(), partition), ShareState.NONE));
                }
            }
            context.whenAbandoned(states.callAll(StateApis.SUMMARY, groupId, asked, null, () -> true,
                    context.guardCallback(summaries -> askLeaders(wanted, summaries))));
        }

        private void askLeaders(List<DescribeShareGroupOffsetsRequestTopic> wanted,
                Map<TopicPartitionId, StateItem> summaries) {
            List<TopicPartition> started = summaries.values().stream()
                    .filter(each -> context.version() >= FIRST_VERSION_WITH_LAG && hasLag(each))
                    .map(each -> new TopicPartition(requireNonNull(topics.topic(each.id().topicId())).name(),
                            each.id().partitionId()))
                    .toList();
            leaders.ask(started, LeaderOffsets.LATEST,
                    context.guardCallback(ends -> reply.respond(DescribeShareGroupOffsetsResponseGroup
                            .builder().groupId(groupId)
                            .topics(wanted.stream().map(topic -> described(topic, summaries, ends)).toList())
                            .build())));
        }

        private DescribeShareGroupOffsetsResponseTopic described(DescribeShareGroupOffsetsRequestTopic wanted,
                Map<TopicPartitionId, StateItem> summaries,
                Map<TopicPartition, LeaderOffsets.Found> ends) {
            String name = wanted.topicName();
            boolean isAllowed = access.has(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
            TopicImage topic = isAllowed ? topics.topic(name) : null;
            Uuid id = topic == null ? Uuid.ZERO : topic.id();
            return DescribeShareGroupOffsetsResponseTopic.builder().topicName(name).topicId(id)
                    .partitions(wanted.partitions().stream()
                            .map(index -> isAllowed
                                    ? partition(index, summaries.get(new TopicPartitionId(id, index)),
                                            ends.get(new TopicPartition(name, index)))
                                    : withError(index, Rejection.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED)))
                            .toList())
                    .build();
        }
    }

    private static boolean hasLag(StateItem summary) {
        return summary.rejection() == null && summary.state().startOffset() != ShareState.UNSET
                && summary.state().deliveryCompleteCount() != ShareState.UNSET;
    }

    private static DescribeShareGroupOffsetsResponsePartition partition(int index, @Nullable StateItem summary,
            LeaderOffsets.@Nullable Found end) {
        if (summary == null || summary.rejection() != null) {
            return withError(index, summary == null ? null : summary.rejection());
        } else if (end != null && end.error() != ErrorCode.NONE) {
            return withError(index, Rejection.of(end.error()));
        }
        ShareState state = summary.state();
        return DescribeShareGroupOffsetsResponsePartition.builder().partitionIndex(index)
                .startOffset(state.startOffset())
                .leaderEpoch(state.leaderEpoch())
                .lag(end == null ? ShareState.UNSET
                        : Math.max(0, end.offset() - state.startOffset() - state.deliveryCompleteCount()))
                .build();
    }

    private static DescribeShareGroupOffsetsResponsePartition withError(int index, @Nullable Rejection error) {
        return DescribeShareGroupOffsetsResponsePartition.builder().partitionIndex(index).startOffset(ShareState.UNSET)
                .errorCode(Rejection.codeOf(error)).errorMessage(Rejection.textOf(error)).build();
    }

    private static DescribeShareGroupOffsetsResponse response(List<DescribeShareGroupOffsetsResponseGroup> groups) {
        return DescribeShareGroupOffsetsResponse.builder().groups(groups).build();
    }

    private static WireMessage failed(DescribeShareGroupOffsetsRequest request, short version, ErrorCode error) {
        return response(request.groups().stream()
                .map(group -> DescribeShareGroupOffsetsResponseGroup.builder().groupId(group.groupId())
                        .errorCode(error.code()).build())
                .toList());
    }
}
