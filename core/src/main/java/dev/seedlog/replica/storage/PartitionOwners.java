package dev.seedlog.replica.storage;

/**
 * Maps partitions to a node's shards. The owning shard holds a partition's log, leader state and coordinators.
 * Consecutive partitions are spread evenly over the shards.
 *
 * <p>Ownership is based on the topic name rather than the topic id, because the log's directory is named after the
 * topic. When a topic is deleted and recreated, the same shard first deletes the old log and then creates the new log.
 *
 * @param self the number of this shard
 * @param count the number of shards
 */
public record PartitionOwners(int self, int count) {

    /** A node with one shard. */
    public static final PartitionOwners ONLY = new PartitionOwners(0, 1);

    /** The number of the owning shard. */
    public int of(String topic, int partition) {
        return count == 1 ? 0 : Math.floorMod(topic.hashCode() + partition, count);
    }

    /** Whether this shard owns the partition. */
    public boolean here(String topic, int partition) {
        return of(topic, partition) == self;
    }
}
