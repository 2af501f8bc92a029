package dev.seedlog.log.config;

/**
 * The compaction settings of a topic.
 *
 * @param minCleanableRatio {@code min.cleanable.dirty.ratio}: the fraction of the log that must be dirty before the log
 *     is compacted
 * @param minLagMs {@code min.compaction.lag.ms}: younger records are not compacted
 * @param maxLagMs {@code max.compaction.lag.ms}: older records are compacted even with a small dirty ratio
 * @param deleteRetentionMs {@code delete.retention.ms}: how long a tombstone is kept after the first compaction that
 *     saw it
 */
public record CompactionConfig(double minCleanableRatio, long minLagMs, long maxLagMs, long deleteRetentionMs) {

    /** Kafka's defaults. */
    public static final CompactionConfig DEFAULT = new CompactionConfig(0.5, 0, Long.MAX_VALUE, 24 * 60 * 60 * 1_000L);
}
