package dev.seedlog.controller.balance;

import dev.seedlog.controller.plan.LogSizes;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicPartitionId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects reassignments whose new replicas have stopped catching up. The time without progress is measured from zero
 * again after a controller failover.
 */
final class ReassignmentProgress {
    private final long stallNanos;
    private final Map<TopicPartitionId, Sample> samples = new TreeMap<>();

    /** @param gainNanos the last time that the number of missing bytes decreased */
    private record Sample(long missingBytes, long gainNanos) {
    }

    /** @param stallNanos the time without progress after which a reassignment counts as stalled */
    ReassignmentProgress(long stallNanos) {
        this.stallNanos = stallNanos;
    }

    /** The total size of a reassignment's new replicas so far. */
    static long copiedBytes(TopicPartitionId id, ReplicaChange move, LogSizes sizes) {
        long sizeBytes = sizes.sizeBytes(move.from(), id);
        return move.added().stream().mapToLong(broker -> Math.min(sizeBytes, sizes.sizeBytes(broker, id))).sum();
    }

    /** The total size of the new replicas once the reassignment is complete. */
    static long totalBytes(TopicPartitionId id, ReplicaChange move, LogSizes sizes) {
        return sizes.sizeBytes(move.from(), id) * move.added().size();
    }

    void update(Map<TopicPartitionId, ReplicaChange> moves, LogSizes sizes, long nowNanos) {
        samples.keySet().retainAll(moves.keySet());
        moves.forEach((id, move) -> {
            long missingBytes = totalBytes(id, move, sizes) - copiedBytes(id, move, sizes);
            samples.merge(id, new Sample(missingBytes, nowNanos), (last, next) -> missingBytes < last.missingBytes()
                    ? next : new Sample(missingBytes, last.gainNanos()));
        });
    }

    boolean isStalled(TopicPartitionId id, long nowNanos) {
        Sample sample = samples.get(id);
        return sample != null && nowNanos - sample.gainNanos() >= stallNanos;
    }

    void clear() {
        samples.clear();
    }
}
