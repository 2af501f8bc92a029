package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.metadata.storage.TopicTombstones;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The part of the metadata image that a broker consults before it deletes stored records: which topics were deleted,
 * when tiered storage was disabled, and which object store belongs to the cluster. Kafka's metadata keeps no trace of a
 * deletion after the next snapshot, so Seedlog tracks deletions here. {@link StorageRecords} defines the encoding.
 *
 * @param turnOffEpochs see {@link #turnOffEpoch}
 */
public record StorageImage(TopicTombstones deletedTopics, TreePMap<TopicPartitionId, Integer> turnOffEpochs,
        StoreIdentity store) {
    /** No deletions and no object store. */
    public static final StorageImage EMPTY =
            new StorageImage(TopicTombstones.EMPTY, TreePMap.empty(), StoreIdentity.NONE);

    /**
     * The leader epoch that started when tiered storage was last disabled; 0 if it never was. Disabling deletes the
     * segments uploaded in all earlier epochs, and no other segments.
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
