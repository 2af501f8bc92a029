package dev.seedlog.controller.plan;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.ReassignmentReason;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;

/**
 * A planned reassignment of one partition. If the two replica lists are equal, it is only a preferred leader election.
 *
 * @param from the replicas before the reassignment, preferred leader first
 * @param to the replicas after the reassignment
 * @param reason the highest-priority balancing goal that changed the partition's assignment
 * @param sizeBytes the size of one replica
 */
public record Move(TopicPartitionId id, TopicPartition partition, IntList from, IntList to, ReassignmentReason reason,
        long sizeBytes) {
    /** The part that is stored in the metadata while the reassignment runs. */
    public ReplicaChange change() {
        return new ReplicaChange(reason, from, to);
    }

    /** The bytes that all new replicas fetch together. */
    public long copiedBytes() {
        return sizeBytes * change().added().size();
    }
}
