package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.log.segment.BatchScan;
import dev.seedlog.log.segment.BatchSearch;
import dev.seedlog.log.segment.DamagedRange;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import dev.seedlog.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the batches of a segment in slices, and adds each damaged range to the log's {@link DamagedRanges}. A range
 * reaches from the last valid batch to the next one. No checksum covers a batch's base offset and leader epoch. If they
 * contradict the batch before, either may be wrong, so the range contains both.
 */
public final class SegmentVerification {

    /** The bytes that one call of {@link #advance} reads, unless a batch is larger. */
    static final int SLICE_BYTES = 1_024 * 1_024;
    private static final long UNKNOWN = -1;

    private final LogContext context;
    private final DamagedRanges damage;
    private final Segment segment;
    private final int sizeBytes;
    private final long endOffset;
    private final long maxEndOffset;
    private final long tornFromOffset;
    private int maxEpoch = Integer.MAX_VALUE;
    /** The end of the valid batches so far, and their end before the last one. */
    private Boundary valid;
    private @Nullable Boundary validBeforeLast;
    @LateInit
    private String problem;
    private @Nullable BatchSearch search;
    /** The start and the declared end of the last batch whose checksum was wrong. */
    private long corruptPosition;
    private long corruptEndPosition;

    /** A position between two batches, with the end offset and the leader epoch of the one before it. */
    private record Boundary(int position, long offset, int epoch) {
    }

    private SegmentVerification(LogContext context, SegmentList segments, DamagedRanges damage, Segment segment,
            int position, long lastSegmentEnd, long tornFromOffset) {
        this.context = context;
        this.damage = damage;
        this.segment = segment;
        this.sizeBytes = segment.sizeBytes();
        this.tornFromOffset = tornFromOffset;
        this.endOffset = segments.endOffset(segments.floor(segment.baseOffset()), lastSegmentEnd);
        this.maxEndOffset = segment != segments.active() && endOffset <= tornFromOffset ? endOffset
                : segment.baseOffset() + Integer.MAX_VALUE + 1;
        this.valid = new Boundary(position, position == 0 ? segment.baseOffset() : UNKNOWN, -1);
    }

    /** Verifies a segment of a loaded log, from the batch before {@code offset} on. */
    static SegmentVerification from(LogState log, Segment segment, long offset) {
        int position = offset <= segment.baseOffset() ? 0 : segment.positionBefore(offset - 1);
        SegmentVerification verification = new SegmentVerification(log.context, log.segments, log.damage, segment,
                position, log.logEndOffset, Long.MAX_VALUE);
        // The files may still have truncated batches, whose epochs are forgotten.
        if (log.epochs.latestEpoch() >= 0 && !log.truncationDeferred) {
            verification.maxEpoch = log.epochs.latestEpoch();
        }
        return verification;
    }

    /**
     * Verifies a whole segment during recovery.
     *
     * @param flushedEndOffset the log has at least the records below this offset
     * @param tornFromOffset invalid bytes from this offset on may be a torn write: the verification ends at them
     */
    public static SegmentVerification inRecovery(LogContext context, LogContents contents, Segment segment,
            long flushedEndOffset, long tornFromOffset) {
        return new SegmentVerification(context, contents.segments(), contents.damage(), segment, 0, flushedEndOffset,
                tornFromOffset);
    }

    /** Does a part of the work; true if it is complete. */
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
            validBeforeLast = scan.position() == valid.position && valid.offset != UNKNOWN ? valid : null;
            valid = new Boundary((int) scan.nextPosition(), scan.batch().nextOffset(),
                    scan.batch().partitionLeaderEpoch());
            if (valid.position >= sliceEnd) {
                return false;
            }
            step = scan.next();
        }
        return step == BatchScan.Step.END || onInvalid(scan, step);
    }

    private boolean isValid(BatchScan scan) {
        RecordBatch batch = scan.batch();
        return batch.baseOffset() >= valid.offset && batch.partitionLeaderEpoch() >= valid.epoch && isInBounds(batch)
                && scan.isCrcValid();
    }

    private boolean isInBounds(RecordBatch batch) {
        return batch.nextOffset() <= maxEndOffset && batch.partitionLeaderEpoch() <= maxEpoch;
    }

    /** Starts a damaged range at the scan's position; true if the verification ends instead. */
    private boolean onInvalid(BatchScan scan, BatchScan.Step step) {
        if (valid.offset == UNKNOWN) {
            // Only the batch before the damage has its start offset.
            valid = new Boundary(0, segment.baseOffset(), -1);
            return false;
        }
        if (valid.offset >= tornFromOffset) {
            return true;
        }
        int position = (int) scan.position();
        if (position > valid.position) {
            valid = new Boundary(position, Math.max(valid.offset, segment.damage().endOffsetBefore(position)),
                    valid.epoch);
            validBeforeLast = null;
        }
        if (step == BatchScan.Step.INVALID) {
            problem = scan.problem();
            search = new BatchSearch(scan, segment, position + 1);
            return false;
        }
        problem = "the checksum is wrong";
        if (scan.isCrcValid()) {
            problem = "offset " + scan.batch().baseOffset() + " or leader epoch " + scan.batch().partitionLeaderEpoch()
                    + " is out of order";
            boolean contradictsLast = isInBounds(scan.batch()) && validBeforeLast != null;
            valid = contradictsLast ? requireNonNull(validBeforeLast) : valid;
        }
        corruptPosition = position;
        corruptEndPosition = scan.nextPosition();
        if (!tryResumeAt(corruptEndPosition)) {
            search = new BatchSearch(scan, segment, position + 1);
        }
        return false;
    }

    private void resumeAt(long position) {
        if (isInsideCorruptBatch(position) || !tryResumeAt(position)) {
            search = new BatchSearch(context.scan(), segment, (int) position + 1);
        }
    }

    /**
     * Whether a batch that the search has found is part of the corrupt one: the value of a record, or a misdirected
     * write. Resuming there would make the rest look like a torn end. The corrupt batch only ends before its declared
     * end if its length is the damage, which its checksum shows.
     */
    private boolean isInsideCorruptBatch(long position) {
        if (position >= corruptEndPosition) {
            return false;
        }
        BatchScan scan = context.scan().start(segment.file(), corruptPosition, sizeBytes, BatchScan.SCAN_BYTES);
        return scan.next() == BatchScan.Step.BATCH && !scan.isCrcValidUpTo(position);
    }

    /** Ends the damaged range at a position, if a valid batch, known damage or the end of the segment is there. */
    private boolean tryResumeAt(long position) {
        for (DamagedRange known : segment.damage().ranges()) {
            if (valid.position < known.startPosition() && known.startPosition() <= position) {
                return endRange(known.startPosition(), known.startOffset());
            }
        }
        BatchScan scan = scanFrom(position);
        BatchScan.Step step = scan.next();
        if (step == BatchScan.Step.END) {
            return endRange(sizeBytes, Math.max(valid.offset, endOffset));
        }
        return step == BatchScan.Step.BATCH && isValid(scan) && endRange((int) position, scan.batch().baseOffset());
    }

    private boolean endRange(int position, long offset) {
        damage.add(segment, new DamagedRange(valid.offset, offset, valid.position, position, problem));
        valid = new Boundary(position, offset, valid.epoch);
        validBeforeLast = null;
        return true;
    }

    private BatchScan scanFrom(long position) {
        return context.scan().start(segment.file(), position, sizeBytes, BatchScan.SCAN_BYTES)
                .skipping(segment.damage());
    }

    Segment segment() {
        return segment;
    }

    /** The position where the next slice begins. */
    int position() {
        return search == null ? valid.position : (int) search.position();
    }

    /** Whether a damaged range has begun, and its end is not known yet. */
    boolean isSearching() {
        return search != null;
    }
}
