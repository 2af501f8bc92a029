package dev.seedlog.replica.follower;

import dev.seedlog.base.Uuid;

/** Identifies a partition in a follower's Fetch requests. */
record PartitionKey(Uuid topicId, int partition) {

    static PartitionKey of(FollowedPartition partition) {
        return new PartitionKey(partition.topicId(), partition.partition());
    }
}
