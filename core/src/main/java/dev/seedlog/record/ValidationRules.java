package dev.seedlog.record;

/**
 * The topic settings against which produced batches are validated.
 *
 * @param keysRequired whether the topic is compacted, so that each record needs a key
 * @param maxBatchBytes {@code max.message.bytes}
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param compression {@code compression.type}
 * @param maxDecompressedBytes the maximum decompressed batch size
 * @param maxRecordBytes {@code max.decompressed.message.bytes}
 */
public record ValidationRules(boolean keysRequired, int maxBatchBytes, TimestampType timestampType,
        long timestampBeforeMaxMs, long timestampAfterMaxMs, CompressionPolicy compression,
        int maxDecompressedBytes, int maxRecordBytes) {

    private static final int DEFAULT_MAX_BATCH_BYTES = 1_048_588;
    private static final long DEFAULT_AFTER_MAX_MS = 3_600_000;

    /** The rules of a topic with default configurations. */
    public static final ValidationRules DEFAULT = new ValidationRules(false, DEFAULT_MAX_BATCH_BYTES,
            TimestampType.CREATE_TIME, Long.MAX_VALUE, DEFAULT_AFTER_MAX_MS, CompressionPolicy.PRODUCER,
            RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES, Integer.MAX_VALUE);
}
