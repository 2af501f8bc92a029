package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * A topic and its partitions in a metadata image.
 *
 * @param name the name
 * @param id the topic id; a topic that is recreated with the same name gets a new id
 * @param partitions the partitions by number
 */
public record TopicImage(String name, Uuid id, TreePMap<Integer, PartitionImage> partitions) {

    /** A partition. */
    public @Nullable PartitionImage partition(int partitionId) {
        return partitions.get(partitionId);
    }

    public int partitionCount() {
        return partitions.size();
    }

    /** Whether any partition {@linkplain PartitionImage#awaitsComparison awaits a comparison} of its logs. */
    public boolean awaitsComparison() {
        return partitions.values().stream().anyMatch(PartitionImage::awaitsComparison);
    }

    /** The highest leader epoch of all partitions. */
    public int maxLeaderEpoch() {
        return partitions.values().stream().mapToInt(PartitionImage::leaderEpoch).max().orElse(0);
    }

    /** The largest replication factor of any partition. */
    public int replicationFactor() {
        return partitions.values().stream().mapToInt(each -> each.assignment().replicationFactor()).max().orElse(0);
    }

    TopicImage with(int partitionId, PartitionImage partition) {
        return new TopicImage(name, id, partitions.plus(partitionId, partition));
    }

    TopicImage withoutElr() {
        TopicImage cleared = this;
        for (int partitionId : partitions.keySet()) {
            cleared = cleared.with(partitionId, requireNonNull(partitions.get(partitionId)).withoutElr());
        }
        return cleared.partitions == partitions ? this : cleared;
    }
}
