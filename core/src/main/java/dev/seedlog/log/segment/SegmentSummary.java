package dev.seedlog.log.segment;

import dev.seedlog.record.RecordBatch;

/**
 * The expected size, largest timestamp and checksums of a sealed segment. Summaries are stored in the log's inventory
 * file and used to detect corruption in the segment's files.
 *
 * @param sizeBytes the size of the log file
 * @param offsetsChecksum a checksum of the batches' base offsets and leader epochs, which the batch CRCs do not cover;
 *     {@link #UNKNOWN} if the segment was truncated or has never been scanned
 * @param maxTimestampMs the largest timestamp, used for time-based retention
 * @param maxTimestampOffset the last offset of the batch with that timestamp; -1 if only the size is known
 */
public record SegmentSummary(int sizeBytes, long offsetsChecksum, long maxTimestampMs, long maxTimestampOffset,
        long offsetIndexChecksum, long timeIndexChecksum, long transactionIndexChecksum) {

    /** The value of an {@link #offsetsChecksum} that is not known. */
    public static final long UNKNOWN = 0;
    /** The {@link #offsetsChecksum} of an empty segment. */
    public static final long EMPTY = 1;

    /**
     * The summary of a segment whose indexes are not checked, because Kafka wrote them or the inventory was
     * lost. In a compacted log, only the size distinguishes lost batches from compaction gaps.
     */
    static SegmentSummary ofSize(int sizeBytes) {
        return new SegmentSummary(sizeBytes, UNKNOWN, RecordBatch.NO_TIMESTAMP, -1, 0, 0, 0);
    }

    /** Whether the largest timestamp and the index checksums are known. */
    boolean coversIndexes() {
        return maxTimestampOffset >= 0;
    }

    /** The {@link #offsetsChecksum} after one more batch. */
    public static long offsetsChecksumAfter(long checksum, RecordBatch batch) {
        return checksum == UNKNOWN ? UNKNOWN
                : IndexChecksum.mix(IndexChecksum.mix(checksum, batch.baseOffset()), batch.partitionLeaderEpoch());
    }

    /** Whether two values of {@link #offsetsChecksum} are known and differ. */
    public static boolean differ(long checksum, long other) {
        return checksum != other && checksum != UNKNOWN && other != UNKNOWN;
    }
}
