package dev.seedlog.log;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import dev.seedlog.record.RecordBatch;

/**
 * Checks the base offsets and leader epochs of a segment's batches, before a reader makes them permanent. The
 * reader checks their checksums.
 */
public final class BatchSequence {

    private final LogView log;
    private final Segment segment;
    private long nextOffset;
    private long offsetsChecksum = SegmentSummary.EMPTY;

    /** Starts before the first batch of a segment. */
    BatchSequence(LogView log, Segment segment) {
        this.log = log;
        this.segment = segment;
        this.nextOffset = segment.baseOffset();
    }

    /**
     * Checks the next batch.
     *
     * @throws CorruptFileException if it does not continue the one before
     */
    public void check(RecordBatch batch) {
        check(log, segment, nextOffset, batch);
        offsetsChecksum = SegmentSummary.offsetsChecksumAfter(offsetsChecksum, batch);
        nextOffset = batch.nextOffset();
    }

    /** Checks a batch of a segment that follows the offset {@code nextOffset - 1}. */
    static void check(LogView log, Segment segment, long nextOffset, RecordBatch batch) {
        if (batch.baseOffset() < nextOffset || log.isLoss(nextOffset, batch.baseOffset()) || log.hasWrongEpoch(batch)) {
            throw new CorruptFileException(segment.file().path(), "offset " + batch.baseOffset() + " of leader epoch "
                    + batch.partitionLeaderEpoch() + " does not continue the log at offset " + nextOffset);
        }
    }

    /**
     * Checks the segment after its last batch.
     *
     * @throws CorruptFileException if it does not end at this offset, or has other offsets than it had
     */
    public void checkEnd(long endOffset) {
        if (nextOffset > endOffset || log.isLoss(nextOffset, endOffset)
                || SegmentSummary.differ(offsetsChecksum, segment.offsetsChecksum())) {
            throw new CorruptFileException(segment.file().path(), "its batches, which end at offset " + nextOffset
                    + ", are not those that were written");
        }
    }
}
