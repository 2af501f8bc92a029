package dev.seedlog.coordinator;

import dev.seedlog.record.Compression;

/**
 * Settings for loading and writing the internal topic partitions that store coordinator state.
 *
 * @param compression {@code offsets.topic.compression.codec}
 * @param loadBytes {@code offsets.load.buffer.size}; larger batches are still read completely
 * @param commitTimeoutNanos {@code offsets.commit.timeout.ms}: the time limit for a commit
 */
public record CoordinatorLogSettings(Compression compression, int loadBytes, long commitTimeoutNanos) {

    /** Kafka's defaults. */
    public static final CoordinatorLogSettings DEFAULT =
            new CoordinatorLogSettings(Compression.NONE, 5 * 1_024 * 1_024, 5_000_000_000L);
}
