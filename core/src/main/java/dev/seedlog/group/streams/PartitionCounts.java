package dev.seedlog.group.streams;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the partition counts of a topology's internal topics from its source topics, which must all exist (KIP-1071).
 *
 * <ol>
 * <li>A repartition topic uses its explicitly configured count, or else the highest count among the source topics of
 *     the subtopology that writes to it.
 * <li>Co-partitioned topics must have equal counts. An external topic or an explicitly configured count determines the
 *     value; otherwise the highest count is used.
 * <li>A changelog topic has one partition per task. A subtopology's task count is the highest partition count among its
 *     source topics.
 * </ol>
 */
final class PartitionCounts {

    private final StreamsTopology topology;
    private final TopicsImage topics;
    private final Map<String, Integer> derived = new TreeMap<>();
    private @Nullable String mismatch;

    /**
     * Derives the counts.
     *
     * @throws RejectedException with STREAMS_INVALID_TOPOLOGY if no source leads to a repartition topic
     */
    PartitionCounts(StreamsTopology topology, TopicsImage topics) {
        this.topology = topology;
        this.topics = topics;
        deriveRepartitionTopics();
        for (Subtopology subtopology : topology.subtopologies().values()) {
            subtopology.copartitionGroups().forEach(group -> copartition(subtopology, group));
        }
        for (Subtopology subtopology : topology.subtopologies().values()) {
            int tasks = tasksOf(subtopology);
            subtopology.stateChangelogTopics().forEach(changelog -> derived.put(changelog.name(), tasks));
        }
        derived.forEach((name, count) -> {
            if (countOf(name) != count) {
                mismatch("Existing topic " + name + " has different number of partitions: expected " + count
                        + ", found " + countOf(name));
            }
        });
    }

    /** The count that an internal topic must have. */
    int of(TopicInfo internal) {
        return requireNonNull(derived.get(internal.name()));
    }

    int tasksOf(Subtopology subtopology) {
        return StreamsTopology.sources(subtopology).stream().mapToInt(this::countOf).max().orElse(0);
    }

    /** The first contradiction between the counts, as a sentence; null if there is none. */
    @Nullable String mismatch() {
        return mismatch;
    }

    /** Visits the subtopologies in their order. One without a known source is visited again when it gets one. */
    private void deriveRepartitionTopics() {
        Collection<Subtopology> all = topology.subtopologies().values();
        all.stream().flatMap(each -> each.repartitionSourceTopics().stream()).filter(topic -> topic.partitions() > 0)
                .forEach(topic -> derived.put(topic.name(), topic.partitions()));
        Deque<String> open = new ArrayDeque<>(topology.subtopologies().keySet());
        Set<String> done = new TreeSet<>();
        Map<String, Integer> ofSinks = new TreeMap<>(derived);
        while (!open.isEmpty()) {
            Subtopology writer = requireNonNull(topology.subtopologies().get(open.remove()));
            int count = done.contains(writer.subtopologyId()) ? 0 : highestSourceCount(writer, ofSinks);
            if (count > 0) {
                done.add(writer.subtopologyId());
                for (String sink : writer.repartitionSinkTopics()) {
                    String reader = topology.readerOf(sink);
                    if (ofSinks.putIfAbsent(sink, count) == null && reader != null) {
                        open.add(reader);
                    }
                }
            }
        }
        for (TopicInfo topic : all.stream().flatMap(each -> each.repartitionSourceTopics().stream()).toList()) {
            Integer count = ofSinks.get(topic.name());
            if (count == null) {
                throw new RejectedException(ErrorCode.STREAMS_INVALID_TOPOLOGY,
                        "The partition count of repartition topic "
                                + topic.name() + " cannot be derived, because no source topic leads to it.");
            }
            derived.put(topic.name(), count);
        }
    }

    private int highestSourceCount(Subtopology subtopology, Map<String, Integer> ofSinks) {
        return IntStream.concat(subtopology.sourceTopics().stream().mapToInt(this::countOf),
                subtopology.repartitionSourceTopics().stream().mapToInt(topic -> ofSinks.getOrDefault(topic.name(), 0)))
                .max().orElse(0);
    }

    private void copartition(Subtopology subtopology, StreamsGroupTopologyValue.CopartitionGroup group) {
        SortedMap<String, Integer> binding = new TreeMap<>();
        group.sourceTopics().stream().map(index -> subtopology.sourceTopics().get(index))
                .forEach(name -> binding.put(name, countOf(name)));
        List<TopicInfo> internal = group.repartitionSourceTopics().stream()
                .map(index -> subtopology.repartitionSourceTopics().get(index)).toList();
        internal.stream().filter(topic -> topic.partitions() > 0)
                .forEach(topic -> binding.put(topic.name(), topic.partitions()));
        if (binding.values().stream().distinct().count() > 1) {
            mismatch("Following topics do not have the same number of partitions: [" + binding + "]");
            return;
        }
        int count = binding.isEmpty() ? internal.stream().mapToInt(topic -> countOf(topic.name())).max().orElse(0)
                : requireNonNull(binding.get(binding.firstKey()));
        internal.forEach(topic -> derived.put(topic.name(), count));
    }

    /** The count of a topic that exists, or else the derived one. */
    private int countOf(String name) {
        TopicImage topic = topics.topic(name);
        return topic != null ? topic.partitionCount() : derived.getOrDefault(name, 0);
    }

    private void mismatch(String message) {
        mismatch = mismatch == null ? message : mismatch;
    }
}
