package dev.seedlog.group.streams;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.Claims;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates StreamsGroupHeartbeat requests and converts their fields to the coordinator's internal types. */
final class StreamsRequests {

    /** The limit for the subtopologies, topics, settings and joins of a topology. Large applications have hundreds. */
    private static final int MAX_TOPOLOGY_ENTRIES = 50_000;

    private StreamsRequests() {
    }

    /**
     * Checks all that does not depend on the group.
     *
     * @throws RejectedException with INVALID_REQUEST or STREAMS_INVALID_TOPOLOGY
     */
    static void validate(StreamsGroupHeartbeatRequest request) {
        HeartbeatRules.requireIds(request.groupId(), request.memberId(), request.instanceId(), request.rackId());
        HeartbeatRules.requireEpoch(request.memberEpoch(), request.instanceId(), request.rebalanceTimeoutMs());
        boolean isJoin = request.memberEpoch() == CurrentAssignment.JOIN_EPOCH;
        if (isJoin) {
            HeartbeatRules.require(isEmpty(request.activeTasks()), "ActiveTasks must be empty when (re-)joining.");
            HeartbeatRules.require(isEmpty(request.standbyTasks()), "StandbyTasks must be empty when (re-)joining.");
            HeartbeatRules.require(isEmpty(request.warmupTasks()), "WarmupTasks must be empty when (re-)joining.");
        }
        HeartbeatRules.require(isJoin == (request.topology() != null), isJoin
                ? "Topology must be non-null when (re-)joining." : "Topology can only be provided when (re-)joining.");
        HeartbeatRules.require((request.activeTasks() == null) == (request.standbyTasks() == null)
                && (request.activeTasks() == null) == (request.warmupTasks() == null),
                "If one task-type is non-null, all must be non-null.");
        if (request.topology() != null) {
            HeartbeatRules.require(
                    request.topology().subtopologies().stream().allMatch(each -> each.sourceTopicRegex().isEmpty()),
                    "Regular expressions for source topics are not supported yet.");
            requireAllowedSize(request.topology());
        }
    }

    private static boolean isEmpty(@Nullable List<?> list) {
        return list != null && list.isEmpty();
    }

    private static void requireAllowedSize(StreamsGroupHeartbeatRequest.Topology topology) {
        long entries = 0;
        for (StreamsGroupHeartbeatRequest.Subtopology each : topology.subtopologies()) {
            entries += 1 + each.sourceTopics().size() + each.repartitionSinkTopics().size()
                    + Stream.concat(each.repartitionSourceTopics().stream(), each.stateChangelogTopics().stream())
                            .mapToLong(topic -> 1 + topic.topicConfigs().size()).sum()
                    + each.copartitionGroups().stream().mapToLong(group -> 1 + group.sourceTopics().size()
                            + group.repartitionSourceTopics().size()).sum();
        }
        if (entries > MAX_TOPOLOGY_ENTRIES) {
            throw new RejectedException(ErrorCode.STREAMS_INVALID_TOPOLOGY, "The topology has " + entries
                    + " subtopologies, topics and settings, and the limit is " + MAX_TOPOLOGY_ENTRIES + ".");
        }
    }

    /**
     * The topology of a join, without the fields that this version does not know.
     *
     * @throws RejectedException with STREAMS_INVALID_TOPOLOGY if its structure has a flaw
     */
    static StreamsTopology topology(StreamsGroupHeartbeatRequest.Topology sent) {
        StreamsTopology topology = new StreamsTopology(StreamsGroupTopologyValue.builder().epoch(sent.epoch())
                .subtopologies(sent.subtopologies().stream().map(StreamsRequests::subtopology).toList()).build());
        topology.requireValid();
        return topology;
    }

    private static StreamsGroupTopologyValue.Subtopology subtopology(StreamsGroupHeartbeatRequest.Subtopology sent) {
        return StreamsGroupTopologyValue.Subtopology.builder().subtopologyId(sent.subtopologyId())
                .sourceTopics(sent.sourceTopics()).repartitionSinkTopics(sent.repartitionSinkTopics())
                .repartitionSourceTopics(topics(sent.repartitionSourceTopics()))
                .stateChangelogTopics(topics(sent.stateChangelogTopics()))
                .copartitionGroups(sent.copartitionGroups().stream()
                        .map(group -> StreamsGroupTopologyValue.CopartitionGroup.builder()
                                .sourceTopics(group.sourceTopics())
                                .repartitionSourceTopics(group.repartitionSourceTopics()).build())
                        .toList())
                .build();
    }

    private static List<StreamsGroupTopologyValue.TopicInfo> topics(List<StreamsGroupHeartbeatRequest.TopicInfo> sent) {
        return sent.stream().map(topic -> StreamsGroupTopologyValue.TopicInfo.builder().name(topic.name())
                .partitions(topic.partitions()).replicationFactor(topic.replicationFactor())
                .topicConfigs(topic.topicConfigs().stream()
                        .map(config -> StreamsGroupTopologyValue.TopicConfig.builder()
                                .key(config.key()).value(config.value()).build())
                        .toList())
                .build()).toList();
    }

    /** The metadata of a member after a request. A null field is unchanged, except the endpoint in a join. */
    static StreamsMetadata merge(StreamsMetadata last, StreamsGroupHeartbeatRequest request, ClientIdentity client) {
        StreamsGroupHeartbeatRequest.Endpoint endpoint = request.userEndpoint();
        var lastEndpoint = request.memberEpoch() == CurrentAssignment.JOIN_EPOCH ? null : last.endpoint();
        return new StreamsMetadata(HeartbeatRules.orLast(request.instanceId(), last.instanceId()),
                HeartbeatRules.orLast(request.rackId(), last.rack()), client,
                HeartbeatRules.orLast(request.rebalanceTimeoutMs(), last.rebalanceTimeoutMs()),
                request.topology() == null ? last.topologyEpoch() : request.topology().epoch(),
                requireNonNullElse(request.processId(), last.processId()),
                endpoint == null ? lastEndpoint : StreamsGroupMemberMetadataValue.Endpoint.builder()
                        .host(endpoint.host()).port(endpoint.port()).build(),
                request.clientTags() == null ? last.tags() : request.clientTags().stream()
                        .sorted(Comparator.comparing(StreamsGroupHeartbeatRequest.KeyValue::key))
                        .map(tag -> StreamsGroupMemberMetadataValue.KeyValue.builder().key(tag.key()).value(tag.value())
                                .build())
                        .toList());
    }

    /** The tasks that a request claims, as {@link Claims} keeps them; null if it does not list them. */
    static @Nullable Assignment<TaskKey> claimed(StreamsGroupHeartbeatRequest request,
            CurrentAssignment<TaskKey> current) {
        if (request.activeTasks() == null) {
            return null;
        }
        var byRole = List.of(request.activeTasks(), requireNonNull(request.standbyTasks()),
                requireNonNull(request.warmupTasks()));
        Claims<TaskKey> claims = new Claims<>(current);
        for (TaskKey.Role role : TaskKey.Role.values()) {
            byRole.get(role.ordinal())
                    .forEach(tasks -> claims.add(new TaskKey(role, tasks.subtopologyId()), tasks.partitions()));
        }
        return claims.build();
    }
}
