package dev.seedlog.quorum.snapshot;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;

/**
 * Settings that control when metadata snapshots are written, and how long snapshots and the log are retained.
 *
 * @param maxBytesBetween {@code metadata.log.max.record.bytes.between.snapshots}
 * @param maxIntervalMs {@code metadata.log.max.snapshot.interval.ms}; 0 for no limit
 * @param retentionBytes {@code metadata.max.retention.bytes}; negative for no limit
 * @param retentionMs {@code metadata.max.retention.ms}; negative for no limit
 */
public record SnapshotPolicy(long maxBytesBetween, long maxIntervalMs, long retentionBytes, long retentionMs) {

    /** Kafka's defaults. */
    public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(20L * 1024 * 1024, 60 * 60 * 1_000L,
            100L * 1024 * 1024, 7 * 24 * 60 * 60 * 1_000L);

    public static SnapshotPolicy of(Config config) {
        return new SnapshotPolicy(config.getLong(BrokerConfigKeys.METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS),
                config.getLong(BrokerConfigKeys.METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS),
                config.getLong(BrokerConfigKeys.METADATA_MAX_RETENTION_BYTES),
                config.getLong(BrokerConfigKeys.METADATA_MAX_RETENTION_MS));
    }
}
