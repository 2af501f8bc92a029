package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Identifies a partition by topic id and partition number.
 *
 * @param topicId the topic id
 * @param partitionId the partition number
 */
public record TopicPartitionId(Uuid topicId, int partitionId) implements Comparable<TopicPartitionId> {

    /**
     * Builds the topics of a message from a flat list. The order stays, so only neighbours share a topic.
     *
     * @param partition creates the partition of an item
     * @param topic creates a topic with its partitions
     */
    public static <I, P, T> List<T> byTopic(Collection<I> items, Function<I, TopicPartitionId> id,
            Function<I, P> partition, BiFunction<Uuid, List<P>, T> topic) {
        List<T> topics = new ArrayList<>();
        List<P> partitions = new ArrayList<>();
        Uuid current = null;
        for (I item : items) {
            Uuid next = id.apply(item).topicId;
            if (current != null && !current.equals(next)) {
                topics.add(topic.apply(current, partitions));
                partitions = new ArrayList<>();
            }
            current = next;
            partitions.add(partition.apply(item));
        }
        if (current != null) {
            topics.add(topic.apply(current, partitions));
        }
        return topics;
    }

    @Override
    public int compareTo(TopicPartitionId that) {
        int topics = topicId.compareTo(that.topicId);
        return topics != 0 ? topics : Integer.compare(partitionId, that.partitionId);
    }
}
