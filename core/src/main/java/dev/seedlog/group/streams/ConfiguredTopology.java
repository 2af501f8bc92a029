package dev.seedlog.group.streams;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A topology resolved against the current topic metadata, which determines the topology's tasks and which internal
 * topics are missing.
 *
 * @param metadataHash the hash of that topic metadata
 * @param status the reason why no tasks can be assigned; null if the topology is ready
 * @param tasks the tasks of each subtopology, in subtopology order; empty unless the topology is ready
 * @param missing the internal topics to create
 */
record ConfiguredTopology(StreamsTopology topology, long metadataHash,
        StreamsGroupHeartbeatResponse.@Nullable Status status,
        List<StickyAssignor.Subtopology> tasks, List<CreateTopicsRequest.CreatableTopic> missing, long statelessTasks,
        long statefulTasks) {

    private static final int MAX_NAMED_TOPICS = 3;
    private static final short DEFAULT_REPLICATION_FACTOR = -1;

    private ConfiguredTopology(StreamsTopology topology, long metadataHash,
            StreamsGroupHeartbeatResponse.@Nullable Status status, List<StickyAssignor.Subtopology> tasks,
            List<CreateTopicsRequest.CreatableTopic> missing) {
        this(topology, metadataHash, status, tasks, missing,
                tasks.stream().mapToLong(each -> each.isStateful() ? 0 : each.tasks()).sum(),
                tasks.stream().mapToLong(each -> each.isStateful() ? each.tasks() : 0).sum());
    }

    /**
     * Applies a topology.
     *
     * @throws RejectedException with STREAMS_INVALID_TOPOLOGY if no topics could make it ready
     */
    static ConfiguredTopology of(StreamsTopology topology, long metadataHash, TopicsImage topics) {
        topology.requireValid();
        Collection<Subtopology> all = topology.subtopologies().values();
        List<String> missingSources = all.stream().flatMap(each -> each.sourceTopics().stream())
                .filter(name -> topics.topic(name) == null).sorted().toList();
        if (!missingSources.isEmpty()) {
            return new ConfiguredTopology(topology, metadataHash, StreamsStatus.MISSING_SOURCE_TOPICS
                    .with("Source topics " + summary(missingSources) + " are missing."), List.of(), List.of());
        }
        PartitionCounts counts = new PartitionCounts(topology, topics);
        if (counts.mismatch() != null) {
            return new ConfiguredTopology(topology, metadataHash,
                    StreamsStatus.INCORRECTLY_PARTITIONED_TOPICS.with(counts.mismatch()), List.of(), List.of());
        }
        SortedMap<String, CreateTopicsRequest.CreatableTopic> missing = new TreeMap<>();
        all.stream().flatMap(StreamsTopology::internalTopics).filter(topic -> topics.topic(topic.name()) == null)
                .forEach(topic -> missing.put(topic.name(), creatable(topic, counts.of(topic))));
        if (!missing.isEmpty()) {
            return new ConfiguredTopology(topology, metadataHash, StreamsStatus.MISSING_INTERNAL_TOPICS
                    .with("Internal topics are missing: " + summary(List.copyOf(missing.keySet()))), List.of(),
                    List.copyOf(missing.values()));
        }
        return new ConfiguredTopology(topology, metadataHash, null,
                all.stream().map(each -> new StickyAssignor.Subtopology(each.subtopologyId(), counts.tasksOf(each),
                        !each.stateChangelogTopics().isEmpty())).toList(),
                List.of());
    }

    /** The number of active and standby tasks. */
    long taskCount(int standbys) {
        return statelessTasks + statefulTasks * (1L + standbys);
    }

    boolean isReady() {
        return status == null;
    }

    private static CreateTopicsRequest.CreatableTopic creatable(TopicInfo topic, int partitions) {
        return CreateTopicsRequest.CreatableTopic.builder().name(topic.name()).numPartitions(partitions)
                .replicationFactor(
                        topic.replicationFactor() == 0 ? DEFAULT_REPLICATION_FACTOR : topic.replicationFactor())
                .configs(topic.topicConfigs().stream().map(config -> CreateTopicsRequest.CreatableTopicConfig.builder()
                        .name(config.key()).value(config.value()).build()).toList())
                .build();
    }

    private static String summary(List<String> names) {
        int more = names.size() - MAX_NAMED_TOPICS;
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED_TOPICS)))
                + (more > 0 ? " and " + more + " additional topics" : "");
    }
}
