package dev.seedlog.group.streams;

import static java.util.Objects.requireNonNull;

import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataValue;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds the mapping from application endpoints to partitions that members use to route interactive queries. */
final class InteractiveQueryEndpoints {

    private InteractiveQueryEndpoints() {
    }

    /** One entry for each endpoint. The threads of an instance share it, and a client keeps only its last entry. */
    static List<StreamsGroupHeartbeatResponse.EndpointToPartitions> of(StreamsGroup group, TopicsImage topics) {
        Map<StreamsGroupMemberMetadataValue.Endpoint, Assignment.Builder<TaskKey>> byEndpoint =
                new TreeMap<>(Comparator.comparing(StreamsGroupMemberMetadataValue.Endpoint::host)
                        .thenComparingInt(StreamsGroupMemberMetadataValue.Endpoint::port));
        for (ModernMember<TaskKey, StreamsMetadata> member : group.members()) {
            if (member.metadata().endpoint() != null) {
                byEndpoint.computeIfAbsent(member.metadata().endpoint(), endpoint -> Assignment.builder(0))
                        .addAll(member.current().assigned());
            }
        }
        StreamsTopology topology = requireNonNull(group.topology());
        List<StreamsGroupHeartbeatResponse.EndpointToPartitions> entries = new ArrayList<>();
        byEndpoint.forEach((endpoint, builder) -> {
            Assignment<TaskKey> tasks = builder.build();
            entries.add(StreamsGroupHeartbeatResponse.EndpointToPartitions.builder()
                    .userEndpoint(StreamsGroupHeartbeatResponse.Endpoint.builder().host(endpoint.host())
                            .port(endpoint.port()).build())
                    .activePartitions(partitions(tasks, TaskKey.Role.ACTIVE, topology, topics))
                    .standbyPartitions(partitions(tasks, TaskKey.Role.STANDBY, topology, topics)).build());
        });
        return entries;
    }

    private static List<StreamsGroupHeartbeatResponse.TopicPartition> partitions(Assignment<TaskKey> tasks,
            TaskKey.Role role, StreamsTopology topology, TopicsImage topics) {
        return TaskKey.map(tasks, role, (id, numbers, epochs) -> Stream.ofNullable(topology.subtopologies().get(id))
                .flatMap(subtopology -> StreamsTopology.sources(subtopology).stream()).map(name -> topics.topic(name))
                .filter(topic -> topic != null && numbers.getInt(0) < topic.partitionCount())
                .map(topic -> StreamsGroupHeartbeatResponse.TopicPartition.builder().topic(topic.name())
                        .partitions(numbers.stream().takeWhile(number -> number < topic.partitionCount()).toList())
                        .build()))
                .stream().flatMap(Function.identity()).toList();
    }
}
