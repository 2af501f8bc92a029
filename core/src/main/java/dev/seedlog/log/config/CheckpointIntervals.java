package dev.seedlog.log.config;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import java.util.stream.LongStream;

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

    public static CheckpointIntervals of(Config config) {
        return new CheckpointIntervals(
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS)),
                Nanos.ofMillis(config.getInt(BrokerConfigKeys.LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS)),
                Nanos.ofMillis(config.getLong(BrokerConfigKeys.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS)));
    }

    /** How often a shard reports its logs' offsets: at least twice per interval of the most frequent checkpoint. */
    public long reportNanos() {
        return LongStream.of(recoveryPointsNanos, logStartsNanos, highWatermarksNanos, DEFAULT.highWatermarksNanos)
                .filter(nanos -> nanos > 0).min().orElseThrow() / 2;
    }
}
