package dev.seedlog.log.integrity;

import dev.seedlog.record.RecordBatch;

/**
 * A read-only view of a log, used to detect and track corruption both during recovery and after the log is loaded.
 *
 * <p>The batch CRC does not cover the base offset or the leader epoch, so these fields need other checks. A log may
 * have offset gaps, for example from compaction, only below {@link #gapsBelow}. From that offset on, offsets are
 * contiguous and both fields can be derived from the rest of the log. Below that offset, they are protected by a
 * per-segment offset checksum.
 */
public interface LogView {

    /** The partition's directory. */
    String directory();

    LogKind kind();

    long logStartOffset();

    /** The offset after the last record. During recovery, this is the end offset found so far. */
    long logEndOffset();

    boolean isClosed();

    /**
     * The offset below which the log may legitimately have offset gaps, because a replica compacted that range, lost
     * records in it were discarded, or it was written by Apache Kafka.
     */
    long gapsBelow();

    /** The leader epoch of the record at an offset, or -1 if the epoch is not known from a verified source. */
    int certainEpochOf(long offset);

    /** Whether a gap covering {@code [fromOffset, toOffset)} would indicate data loss rather than a legitimate gap. */
    default boolean isLoss(long fromOffset, long toOffset) {
        return toOffset > fromOffset && toOffset > Math.max(gapsBelow(), logStartOffset());
    }

    /** Whether the leader epoch of a batch contradicts the log's epochs. */
    default boolean hasWrongEpoch(RecordBatch batch) {
        int epoch = certainEpochOf(batch.lastOffset());
        return epoch >= 0 && epoch != batch.partitionLeaderEpoch();
    }

    /** Like {@link #hasWrongEpoch}, for a batch that follows corrupt bytes and may really be a record's value. */
    default boolean hasWrongEpochAfterCorruption(RecordBatch batch) {
        return hasWrongEpoch(batch);
    }
}
