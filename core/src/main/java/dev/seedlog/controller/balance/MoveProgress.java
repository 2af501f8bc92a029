package dev.seedlog.controller.balance;

import dev.seedlog.controller.plan.LogSizes;
import dev.seedlog.metadata.ReplicaChange;
import dev.seedlog.metadata.TopicPartitionId;
import java.util.Map;
import java.util.TreeMap;

/** Notices the moves that have stopped gaining on their leaders. A new controller starts this clock again. */
final class MoveProgress {
    private final long stallNanos;
    private final Map<TopicPartitionId, Sample> samples = new TreeMap<>();

    /** @param gainNanos the last time that the missing bytes became fewer */
    private record Sample(long missingBytes, long gainNanos) {
    }

    /** @param stallNanos the time without a gain after which a move counts as stalled */
    MoveProgress(long stallNanos) {
        this.stallNanos = stallNanos;
    }

    /** The bytes that the new replicas of a move have together. */
    static long copiedBytes(TopicPartitionId id, ReplicaChange move, LogSizes sizes) {
        long sizeBytes = sizes.sizeBytes(move.from(), id);
        return move.added().stream().mapToLong(broker -> Math.min(sizeBytes, sizes.sizeBytes(broker, id))).sum();
    }

    /** The bytes that they have when the move is complete. */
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
