package dev.seedlog.log.integrity;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import dev.seedlog.record.RecordBatch;

/**
 * Validates base offsets and leader epochs while a segment is read sequentially, so that a reader such as the log
 * cleaner does not copy corrupt values into a new file. The batch CRC does not cover these two fields. The caller is
 * responsible for verifying the CRC.
 */
public final class BatchSequence {

    private final LogView log;
    private final Segment segment;
    private long nextOffset;
    private long offsetsChecksum = SegmentSummary.EMPTY;

    /** Starts before the first batch of a segment. */
    public BatchSequence(LogView log, Segment segment) {
        this.log = log;
        this.segment = segment;
        this.nextOffset = segment.baseOffset();
    }

    /**
     * Checks the next batch.
     *
     * @throws CorruptFileException if the batch's offset or leader epoch is inconsistent with the log
     */
    public void check(RecordBatch batch) {
        check(log, segment, nextOffset, batch);
        offsetsChecksum = SegmentSummary.offsetsChecksumAfter(offsetsChecksum, batch);
        nextOffset = batch.nextOffset();
    }

    /** Whether a batch may follow a batch of leader epoch {@code epoch} that ends before {@code nextOffset}. */
    public static boolean isInOrder(RecordBatch batch, long nextOffset, int epoch) {
        return batch.baseOffset() >= nextOffset && batch.partitionLeaderEpoch() >= epoch;
    }

    /** Checks a single batch, given that the previous batch ended with offset {@code nextOffset - 1}. */
    public static void check(LogView log, Segment segment, long nextOffset, RecordBatch batch) {
        if (batch.baseOffset() < nextOffset || log.isLoss(nextOffset, batch.baseOffset()) || log.hasWrongEpoch(batch)) {
            throw new CorruptFileException(segment.file().path(), "offset " + batch.baseOffset() + " of leader epoch "
                    + batch.partitionLeaderEpoch() + " does not continue the log at offset " + nextOffset);
        }
    }

    /**
     * Checks the segment after its last batch.
     *
     * @throws CorruptFileException if the batches do not end at {@code endOffset} (apart from permitted gaps), or their
     *     offsets do not match the segment's offset checksum
     */
    public void checkEnd(long endOffset) {
        if (nextOffset > endOffset || log.isLoss(nextOffset, endOffset)
                || SegmentSummary.differ(offsetsChecksum, segment.offsetsChecksum())) {
            throw new CorruptFileException(segment.file().path(), "its batches, which end at offset " + nextOffset + ","
                    + " differ from the batches that were written");
        }
    }
}
