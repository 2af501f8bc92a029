package dev.seedlog.log;

import dev.seedlog.record.RecordBatch;

/**
 * A log, whether it is loaded or still in recovery, as the classes see it that find and track its damage.
 *
 * <p>The checksum of a batch leaves out its base offset and its leader epoch. From {@link #gapsBelow} on, both follow
 * from the rest of the log. Below it, the checksum of each segment's offsets covers them.
 */
public interface LogView {

    /** The partition's directory. */
    String directory();

    LogKind kind();

    long logStartOffset();

    /** The offset after the last record; during recovery, as far as it is known. */
    long logEndOffset();

    boolean isClosed();

    /**
     * The end of the part in which offsets may be missing for a reason: a replica has compacted it, its records were
     * given up, or Kafka has written it.
     */
    long gapsBelow();

    /** The leader epoch of the record at an offset, if a checked source has it; otherwise -1. */
    int certainEpochOf(long offset);

    /** Whether the log lacks records without a reason, if it has none from one offset to before another one. */
    default boolean isLoss(long fromOffset, long toOffset) {
        return toOffset > fromOffset && toOffset > Math.max(gapsBelow(), logStartOffset());
    }

    /** Whether the leader epoch of a batch contradicts the log's epochs. */
    default boolean hasWrongEpoch(RecordBatch batch) {
        int epoch = certainEpochOf(batch.lastOffset());
        return epoch >= 0 && epoch != batch.partitionLeaderEpoch();
    }
}
