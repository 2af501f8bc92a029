package dev.seedlog.log.config;

import dev.seedlog.base.Nanos;

/**
 * The intervals at which a log directory writes its checkpoints. Logs can also request a write.
 *
 * @param recoveryPointsNanos {@code log.flush.offset.checkpoint.interval.ms}; 0 for never
 * @param logStartsNanos {@code log.flush.start.offset.checkpoint.interval.ms}; 0 for never
 * @param highWatermarksNanos {@code replica.high.watermark.checkpoint.interval.ms}; 0 for never
 */
public record CheckpointIntervals(long recoveryPointsNanos, long logStartsNanos, long highWatermarksNanos) {

    /** Kafka's defaults. */
    public static final CheckpointIntervals DEFAULT =
            new CheckpointIntervals(Nanos.ofSeconds(60), Nanos.ofSeconds(60), Nanos.ofSeconds(5));
}
