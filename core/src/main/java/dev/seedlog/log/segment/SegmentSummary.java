package dev.seedlog.log.segment;

import dev.seedlog.record.RecordBatch;

/**
 * The facts about a sealed segment against which its files are checked. The log's inventory stores them.
 *
 * @param sizeBytes the size of the file of batches
 * @param offsetsChecksum covers the base offsets and leader epochs of the batches, which their own checksums leave out;
 *     {@link #UNKNOWN} if the segment was truncated, or never read
 * @param maxTimestampMs the largest timestamp, by which retention deletes the segment
 * @param maxTimestampOffset the last offset of the batch with that timestamp
 */
public record SegmentSummary(int sizeBytes, long offsetsChecksum, long maxTimestampMs, long maxTimestampOffset,
        long offsetIndexChecksum, long timeIndexChecksum, long transactionIndexChecksum) {

    /** The value of an {@link #offsetsChecksum} that is not known. */
    public static final long UNKNOWN = 0;
    /** The {@link #offsetsChecksum} of no batches. */
    public static final long EMPTY = 1;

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
