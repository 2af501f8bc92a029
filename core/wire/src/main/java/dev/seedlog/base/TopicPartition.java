package dev.seedlog.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A partition of a topic.
 *
 * @param topic the topic name
 * @param partition the partition number, from 0
 */
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {

    /** The topic name of the metadata log. */
    public static final String METADATA_TOPIC = "__cluster_metadata";

    /** Whether this is the partition of the metadata log, which is not part of the metadata and never compacted. */
    public boolean isMetadata() {
        return topic.equals(METADATA_TOPIC);
    }

    @Override
    public int compareTo(TopicPartition other) {
        return topic.equals(other.topic) ? Integer.compare(partition, other.partition) : topic.compareTo(other.topic);
    }

    /** The name of the log's directory: {@code topic-partition}. */
    @Override
    public String toString() {
        return topic + "-" + partition;
    }

    /** The partition numbers of each topic, in the order of the topics' names. */
    public static Map<String, List<Integer>> byTopic(Iterable<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            byTopic.computeIfAbsent(partition.topic(), unseen -> new ArrayList<>()).add(partition.partition());
        }
        return byTopic;
    }
}
