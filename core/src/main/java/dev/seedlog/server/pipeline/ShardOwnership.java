package dev.seedlog.server.pipeline;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.InternalTopics;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shard that owns a partition or coordinator. If the owner cannot be determined, for example for an unknown
 * topic id, the result is the current shard, whose handler then returns the error.
 */
public interface ShardOwnership {

    /** The number of this shard. */
    int self();

    /** The number of shards. */
    int shards();

    /**
     * The shard of a partition.
     *
     * @param topic null or empty in requests with topic ids
     */
    int ofPartition(Uuid topicId, @Nullable String topic, int partition);

    /** The shard of the coordinator for a key in an internal topic. */
    int ofCoordinator(String internalTopic, String key);

    /** The shard of a group's coordinator. */
    default int ofGroup(String groupId) {
        return ofCoordinator(InternalTopics.CONSUMER_OFFSETS, groupId);
    }

    /** The shard of a transaction coordinator. */
    default int ofTransactionalId(String transactionalId) {
        return ofCoordinator(InternalTopics.TRANSACTION_STATE, transactionalId);
    }
}
