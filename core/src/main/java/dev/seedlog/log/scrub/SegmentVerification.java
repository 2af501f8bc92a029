package dev.seedlog.log.scrub;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.log.LogContents;
import dev.seedlog.log.LogState;
import dev.seedlog.log.integrity.BatchSequence;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.io.BatchScan;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.segment.BatchSearch;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import dev.seedlog.log.segment.SegmentSummary;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a segment's batches incrementally, and records each corrupt range in the log's {@link CorruptRanges}. A
 * corrupt range extends from the end of the last valid batch to the start of the next valid batch.
 *
 * <p>The CRC does not cover a batch's base offset or leader epoch. If these fields conflict with the previous batch,
 * either batch could be wrong, so the range includes both.
 *
 * <p>An unexpected offset gap can mean missing records or a corrupt base offset. If the two batches after the gap are
 * consistent with each other, the gap is recorded as missing records (a hole). Otherwise, the first batch after the gap
 * is treated as corrupt.
 */
public final class SegmentVerification {

    /** The bytes that one call of {@link #advance} reads, unless a batch is larger. */
    public static final int SLICE_BYTES = 1_024 * 1_024;
    private static final long UNKNOWN = -1;

    private final LogContext context;
    private final LogView log;
    private final CorruptRanges corruption;
    private final Segment segment;
    private final int sizeBytes;
    private final boolean fromStart;
    private final long endOffset;
    private long maxEndOffset;
    private final long tornFromOffset;
    private int maxEpoch = Integer.MAX_VALUE;
    /** The end of the batches verified so far. */
    private Boundary valid;
    /** The boundary before the last valid batch, or null if unknown. */
    private @Nullable Boundary validBeforeLast;
    /** The base offset of the last valid batch, if an unexpected offset gap precedes it. */
    private long offsetAfterGap = UNKNOWN;
    /** The running checksum of the batch offsets, which must finally match {@link #expectedOffsetsChecksum}. */
    private long offsetsChecksum;
    private long expectedOffsetsChecksum = SegmentSummary.UNKNOWN;
    private boolean checksEnd;
    @LateInit
    private String problem;
    private @Nullable BatchSearch search;
    /** The position of the invalid bytes that the {@link #search} started from. */
    private long invalidPosition;

    /** A file position between two batches, with the end offset and leader epoch of the preceding batch. */
    private record Boundary(int position, long offset, int epoch) {
    }

    private SegmentVerification(LogContext context, LogView log, LogContents contents, Segment segment, int position,
            long lastSegmentEnd, long tornFromOffset) {
        SegmentList segments = contents.segments();
        this.context = context;
        this.log = log;
        this.corruption = contents.corruption();
        this.offsetsChecksum = position == 0 ? SegmentSummary.EMPTY : SegmentSummary.UNKNOWN;
        this.segment = segment;
        this.sizeBytes = segment.sizeBytes();
        this.fromStart = position == 0;
        this.tornFromOffset = tornFromOffset;
        this.endOffset = segments.endOffset(segments.floor(segment.baseOffset()), lastSegmentEnd);
        this.maxEndOffset = segment != segments.active() && endOffset <= tornFromOffset ? endOffset
                : segment.baseOffset() + Integer.MAX_VALUE + 1;
        this.valid = new Boundary(position, position == 0 ? segment.baseOffset() : UNKNOWN, -1);
    }

    /**
     * Verifies a segment of a loaded log, starting at an indexed batch before {@code offset} or at the segment's first
     * batch.
     */
    static SegmentVerification from(LogState log, Segment segment, long offset) {
        int position = offset <= segment.baseOffset() ? 0 : segment.positionBefore(offset - 1);
        SegmentVerification verification = new SegmentVerification(log.context, log, log.contents(), segment, position,
                log.offsets.end(), Long.MAX_VALUE);
        // During a truncation, the files may still contain batches whose epochs were already removed from the cache.
        if (!log.offsets.isFileTruncationPending()) {
            verification.maxEpoch = log.epochs().latestEpoch() >= 0 ? log.epochs().latestEpoch() : Integer.MAX_VALUE;
            verification.maxEndOffset = verification.endOffset;
            verification.expectedOffsetsChecksum = segment.offsetsChecksum();
            verification.checksEnd = true;
        }
        return verification;
    }

    /**
     * Verifies a whole segment during recovery.
     *
     * @param flushedEndOffset the log has at least the records below this offset
     * @param tornFromOffset invalid bytes from this offset on may be a torn write. The verification ends at them,
     *     and a search accepts no batch from this offset on
     */
    public static SegmentVerification inRecovery(LogContext context, LogView log, LogContents contents,
            Segment segment, long flushedEndOffset, long tornFromOffset) {
        return new SegmentVerification(context, log, contents, segment, 0, flushedEndOffset, tornFromOffset);
    }

    /** Performs the next step, and returns true when the verification is complete. */
    public boolean advance() {
        if (search == null) {
            return verifySlice();
        }
        if (search.advance()) {
            long found = search.found();
            search = null;
            resumeAt(found == BatchSearch.NONE ? sizeBytes : Math.min(found, sizeBytes));
        }
        return false;
    }

    private boolean verifySlice() {
        BatchScan scan = scanFrom(valid.position);
        long sliceEnd = (long) valid.position + SLICE_BYTES;
        BatchScan.Step step = scan.next();
        while (step == BatchScan.Step.BATCH && isValid(scan)) {
            if (!accept(scan)) {
                return true;
            }
            if (valid.position >= sliceEnd) {
                return false;
            }
            step = scan.next();
        }
        return step == BatchScan.Step.END ? end() : onInvalid(scan, step);
    }

    /**
     * Advances past a valid batch. Returns false if verification stops at a preceding gap that a crash may have left.
     */
    private boolean accept(BatchScan scan) {
        confirmGap();
        RecordBatch batch = scan.batch();
        validBeforeLast = scan.position() == valid.position && valid.offset != UNKNOWN ? valid : null;
        if (validBeforeLast != null && log.isLoss(knownEndOffset(), batch.baseOffset())) {
            if (valid.offset >= tornFromOffset) {
                return false;
            }
            offsetAfterGap = batch.baseOffset();
        }
        offsetsChecksum = SegmentSummary.offsetsChecksumAfter(offsetsChecksum, batch);
        valid = new Boundary((int) scan.nextPosition(), batch.nextOffset(), batch.partitionLeaderEpoch());
        return true;
    }

    /** The end offset of the batches verified so far, including any known corrupt range that follows them. */
    private long knownEndOffset() {
        return Math.max(valid.offset, segment.corruption().endOffsetBefore(valid.position));
    }

    /** Records any unexpected offset gap before the last valid batch as a hole. */
    private void confirmGap() {
        if (offsetAfterGap != UNKNOWN) {
            Boundary before = requireNonNull(validBeforeLast);
            corruption.add(segment, new CorruptRange(before.offset, offsetAfterGap, before.position, before.position,
                    "no batch contains these offsets"));
            offsetAfterGap = UNKNOWN;
        }
    }

    /** Checks the end of the segment. Returns false if the last batch turns out to have a corrupt base offset. */
    private boolean end() {
        if (offsetAfterGap != UNKNOWN && valid.offset > endOffset) {
            problem = "offset " + offsetAfterGap + " is out of order";
            offsetAfterGap = UNKNOWN;
            valid = requireNonNull(validBeforeLast);
            return !endRange(sizeBytes, Math.max(valid.offset, endOffset));
        }
        confirmGap();
        if (checksEnd && valid.offset != UNKNOWN && segment.corruption().skip(valid.position) == valid.position
                && log.isLoss(knownEndOffset(), endOffset)) {
            corruption.addMissing(knownEndOffset(), endOffset, "the segment ends before these offsets");
        } else if (SegmentSummary.differ(offsetsChecksum, expectedOffsetsChecksum)
                && segment.corruption().ranges().isEmpty()
                && segment.baseOffset() < endOffset) {
            corruption.addMissing(segment.baseOffset(), endOffset, "the segment's offsets have changed");
        }
        return true;
    }

    private boolean isValid(BatchScan scan) {
        RecordBatch batch = scan.batch();
        return BatchSequence.isInOrder(batch, valid.offset, valid.epoch) && isInBounds(batch) && scan.isCrcValid();
    }

    private boolean isInBounds(RecordBatch batch) {
        return batch.nextOffset() <= maxEndOffset && batch.partitionLeaderEpoch() <= maxEpoch
                && !log.hasWrongEpoch(batch);
    }

    /** Starts a corrupt range at the scan position. Returns true if the verification ends there instead. */
    private boolean onInvalid(BatchScan scan, BatchScan.Step step) {
        if (valid.offset == UNKNOWN) {
            // The range's start offset comes from the preceding batch, so rescan from the start of the segment.
            valid = new Boundary(0, segment.baseOffset(), -1);
            offsetsChecksum = SegmentSummary.EMPTY;
            return false;
        }
        int position = (int) scan.position();
        boolean contradictsLast = step == BatchScan.Step.BATCH && position == valid.position && validBeforeLast != null
                && isInBounds(scan.batch()) && scan.isCrcValid();
        if (contradictsLast && offsetAfterGap != UNKNOWN) {
            offsetAfterGap = UNKNOWN;
        } else if (valid.offset >= tornFromOffset && offsetAfterGap == UNKNOWN) {
            return true;
        }
        confirmGap();
        if (position > valid.position) {
            valid = new Boundary(position, Math.max(valid.offset, segment.corruption().endOffsetBefore(position)),
                    valid.epoch);
            validBeforeLast = null;
        }
        invalidPosition = position;
        if (step == BatchScan.Step.INVALID) {
            problem = scan.problem();
            search = new BatchSearch(scan, segment, position + 1);
            return false;
        }
        problem = "the checksum is wrong";
        if (scan.isCrcValid()) {
            problem = "offset " + scan.batch().baseOffset() + " or leader epoch " + scan.batch().partitionLeaderEpoch()
                    + " is out of order";
            valid = contradictsLast ? requireNonNull(validBeforeLast) : valid;
        }
        if (!tryResumeAt(scan.nextPosition(), tornFromOffset)) {
            search = new BatchSearch(scan, segment, position + 1);
        }
        return false;
    }

    /** Continues at a position that the search has found, or else continues the search. */
    private void resumeAt(long position) {
        boolean isInsideRecord = position < sizeBytes
                && context.scan().isInsideBatchAt(segment.file(), invalidPosition, position, sizeBytes);
        if (isInsideRecord || !tryResumeAt(position, tornFromOffset - 1)) {
            search = new BatchSearch(context.scan(), segment, (int) position + 1);
        }
    }

    /**
     * Ends the corrupt range at a position if a valid batch, a known corrupt range or the segment end is there.
     *
     * @param maxBaseOffset the largest base offset that the batch may have
     */
    private boolean tryResumeAt(long position, long maxBaseOffset) {
        for (CorruptRange known : segment.corruption().ranges()) {
            if (valid.position < known.startPosition() && known.startPosition() <= position) {
                return endRange(known.startPosition(), known.startOffset());
            }
        }
        BatchScan scan = scanFrom(position);
        BatchScan.Step step = scan.next();
        if (step == BatchScan.Step.END) {
            return endRange(sizeBytes, Math.max(valid.offset, endOffset));
        }
        return step == BatchScan.Step.BATCH && scan.batch().baseOffset() <= maxBaseOffset && isValid(scan)
                && !log.hasWrongEpochAfterCorruption(scan.batch())
                && endRange((int) position, scan.batch().baseOffset());
    }

    private boolean endRange(int position, long offset) {
        corruption.add(segment, new CorruptRange(valid.offset, offset, valid.position, position, problem));
        valid = new Boundary(position, offset, valid.epoch);
        validBeforeLast = null;
        return true;
    }

    private BatchScan scanFrom(long position) {
        if (!segment.corruption().ranges().isEmpty()) {
            // The checksum would be incomplete: the scan skips corrupt batches, even if they are repaired before it
            // ends.
            offsetsChecksum = SegmentSummary.UNKNOWN;
        }
        return context.scan().start(segment.file(), position, sizeBytes, BatchScan.SCAN_BYTES)
                .skipping(segment.corruption());
    }

    /** Whether the verification started at the segment's first batch. */
    boolean isFromStart() {
        return fromStart;
    }

    Segment segment() {
        return segment;
    }

    /** The position where the next slice begins. */
    int position() {
        return search == null ? valid.position : (int) search.position();
    }

    /** Whether the verification is searching for the end of a corrupt range. */
    boolean isSearching() {
        return search != null;
    }
}
