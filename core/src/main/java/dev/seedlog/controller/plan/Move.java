package dev.seedlog.controller.plan;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.MoveReason;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;

/**
 * The change of one partition's replicas. With equal lists, only the preferred leader is elected.
 *
 * @param from the replicas before, preferred leader first
 * @param to the replicas after
 * @param reason the most urgent goal that has changed the partition
 * @param sizeBytes the size of one replica
 */
public record Move(TopicPartitionId id, TopicPartition partition, IntList from, IntList to, MoveReason reason,
        long sizeBytes) {
    /** The part that the metadata keeps while the move runs. */
    public ReplicaChange change() {
        return new ReplicaChange(reason, from, to);
    }

    /** The bytes that all new replicas fetch together. */
    public long copiedBytes() {
        return sizeBytes * change().added().size();
    }
}
