package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The evidence that a broker needs before it deletes stored records. Kafka's metadata forgets a deletion with its next
 * snapshot; this part of the image remembers it. {@link StorageRecords} has its encoding.
 *
 * @param turnOffEpochs see {@link #turnOffEpoch}
 */
public record StorageImage(TopicTombstones deletedTopics, TreePMap<TopicPartitionId, Integer> turnOffEpochs,
        StoreIdentity store) {
    /** No deletions and no store. */
    public static final StorageImage EMPTY =
            new StorageImage(TopicTombstones.EMPTY, TreePMap.empty(), StoreIdentity.NONE);

    /**
     * The leader epoch that began when tiering was turned off last; 0 if it never was. That event has deleted the
     * uploads of all earlier epochs, and no others.
     */
    public int turnOffEpoch(Uuid topicId, int partition) {
        return turnOffEpochs.getOrDefault(new TopicPartitionId(topicId, partition), 0);
    }

    StorageImage afterDeletion(TopicImage topic) {
        List<TopicPartitionId> partitions =
                topic.partitions().keySet().stream().map(number -> new TopicPartitionId(topic.id(), number)).toList();
        return new StorageImage(deletedTopics.with(topic.id()), turnOffEpochs.minusAll(partitions), store);
    }

    StorageImage afterTurnOff(TopicImage topic) {
        StorageImage after = this;
        for (Map.Entry<Integer, PartitionImage> each : topic.partitions().entrySet()) {
            after = after.withTurnOff(new TopicPartitionId(topic.id(), each.getKey()), each.getValue().leaderEpoch());
        }
        return after;
    }

    StorageImage withTurnOff(TopicPartitionId partition, int leaderEpoch) {
        return new StorageImage(deletedTopics, turnOffEpochs.plus(partition, leaderEpoch), store);
    }

    StorageImage with(TopicTombstones changed) {
        return new StorageImage(changed, turnOffEpochs, store);
    }

    StorageImage with(StoreIdentity changed) {
        return new StorageImage(deletedTopics, turnOffEpochs, changed);
    }
}
