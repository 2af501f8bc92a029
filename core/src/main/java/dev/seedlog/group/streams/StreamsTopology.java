package dev.seedlog.group.streams;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application's topology as sent by the client, plus derived data that does not depend on partition counts. */
final class StreamsTopology {

    /** An estimate of the heap for each byte of the record, including the indexes and the configured topology. */
    private static final int HEAP_BYTES_PER_BYTE = 4;
    private static final int HEAP_BYTES_PER_ENTRY = 256;
    /** Each member repeats the ids in its records. Kafka Streams uses numbers. */
    private static final int MAX_ID_LENGTH = 255;

    /** Kafka Streams numbers its subtopologies from the sources to the sinks. */
    private static final Comparator<String> ID_ORDER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final StreamsGroupTopologyValue value;
    private final SortedMap<String, Subtopology> subtopologies = new TreeMap<>(ID_ORDER);
    private final Map<String, String> readerByTopic = new TreeMap<>();
    private final SortedSet<String> requiredTopics = new TreeSet<>();
    private final long sizeBytes;
    private @Nullable String problem;

    StreamsTopology(StreamsGroupTopologyValue value) {
        this.value = value;
        long entries = 0;
        for (Subtopology subtopology : value.subtopologies()) {
            add(subtopology);
            entries += 1 + subtopology.repartitionSinkTopics().size() + subtopology.copartitionGroups().size()
                    + internalTopics(subtopology).mapToInt(topic -> 1 + topic.topicConfigs().size()).sum();
        }
        sizeBytes = (long) HEAP_BYTES_PER_BYTE * value.sizeBytes((short) 0)
                + HEAP_BYTES_PER_ENTRY * (entries + requiredTopics.size());
    }

    private void add(Subtopology subtopology) {
        String id = subtopology.subtopologyId();
        check(id.length() <= MAX_ID_LENGTH, "The id of a subtopology is longer than " + MAX_ID_LENGTH + " characters.");
        check(subtopologies.put(id, subtopology) == null, "Subtopology " + id + " occurs twice.");
        check(!sources(subtopology).isEmpty(), "No source topics found for subtopology " + id);
        for (String source : sources(subtopology)) {
            check(readerByTopic.put(source, id) == null, "Topic " + source + " is used as a source more than once.");
            requiredTopics.add(source);
        }
        for (TopicInfo changelog : subtopology.stateChangelogTopics()) {
            check(changelog.partitions() == 0, "Changelog topic " + changelog.name()
                    + " must have an undefined partition count, but it is set to " + changelog.partitions() + ".");
            requiredTopics.add(changelog.name());
        }
        subtopology.repartitionSourceTopics().forEach(topic -> check(topic.partitions() >= 0,
                "Repartition topic " + topic.name() + " has a negative partition count."));
        check(subtopology.copartitionGroups().stream()
                .allMatch(group -> areIndexes(group.sourceTopics(), subtopology.sourceTopics())
                        && areIndexes(group.repartitionSourceTopics(), subtopology.repartitionSourceTopics())),
                "A copartition group of subtopology " + id + " refers to a topic that is not in the subtopology.");
    }

    private static boolean areIndexes(List<? extends Number> indexes, List<?> of) {
        return indexes.stream().allMatch(index -> index.intValue() >= 0 && index.intValue() < of.size());
    }

    private void check(boolean isValid, String message) {
        problem = isValid || problem != null ? problem : message;
    }

    /** The topics that a subtopology reads, external ones first. */
    static List<String> sources(Subtopology subtopology) {
        return Stream.concat(subtopology.sourceTopics().stream(),
                subtopology.repartitionSourceTopics().stream().map(TopicInfo::name)).toList();
    }

    /** The topics that the coordinator creates for a subtopology. */
    static Stream<TopicInfo> internalTopics(Subtopology subtopology) {
        return Stream.concat(subtopology.repartitionSourceTopics().stream(),
                subtopology.stateChangelogTopics().stream());
    }

    StreamsGroupTopologyValue value() {
        return value;
    }

    int epoch() {
        return value.epoch();
    }

    /** The subtopologies by id, numbers in their order. */
    SortedMap<String, Subtopology> subtopologies() {
        return subtopologies;
    }

    /** The id of the subtopology that reads a topic. */
    @Nullable String readerOf(String topic) {
        return readerByTopic.get(topic);
    }

    /** The sources and changelogs, which must exist before tasks are assigned. */
    SortedSet<String> requiredTopics() {
        return requiredTopics;
    }

    /**
     * Checks the structure. Kafka may have stored a topology that fails this.
     *
     * @throws RejectedException with STREAMS_INVALID_TOPOLOGY and the first flaw
     */
    void requireValid() {
        if (problem != null) {
            throw new RejectedException(ErrorCode.STREAMS_INVALID_TOPOLOGY, problem);
        }
    }

    /** Whether another topology differs at most in the order of its subtopologies. */
    boolean isSameAs(StreamsTopology other) {
        return epoch() == other.epoch() && subtopologies.equals(other.subtopologies);
    }

    long sizeBytes() {
        return sizeBytes;
    }
}
