package dev.seedlog.log.segment;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.io.BatchScan;

/**
 * Looks up batches in a segment by offset or timestamp, using the segment's indexes. Each index entry is validated
 * against the batch it points to before it is used, so a corrupt entry only slows the lookup down. A successful lookup
 * leaves the shared {@link BatchScan} positioned at the batch.
 */
final class IndexedSearch {

    /** After this many invalid index entries, the lookup falls back to a sequential scan. */
    private static final int MAX_WRONG_ENTRIES = 8;

    private final Segment segment;
    private final BatchScan scan;
    private boolean hasMetWrongEntry;
    /** See {@link Segment#expectedOffset}. */
    private long expectedOffset;

    IndexedSearch(Segment segment, BatchScan scan) {
        this.segment = segment;
        this.scan = scan;
    }

    /** See {@link Segment#locate}. */
    boolean locate(long offset, int from) {
        expectedOffset = offset;
        if (locateLargeBatch(offset, from)) {
            return true;
        }
        BatchScan.Step step = moveBefore(offset, from);
        long previousEndOffset = segment.baseOffset();
        long previousEndPosition = 0;
        while (step == BatchScan.Step.BATCH && scan.batch().lastOffset() < offset) {
            previousEndOffset = scan.batch().nextOffset();
            previousEndPosition = scan.nextPosition();
            step = scan.next();
        }
        // The positions differ if the search began at this batch, or skipped a corrupt range just before it.
        if (step == BatchScan.Step.BATCH && scan.position() == previousEndPosition) {
            expectedOffset = previousEndOffset;
        }
        return isAtBatch(step);
    }

    long expectedOffset() {
        return expectedOffset;
    }

    /** A fast path for large batches. Each has its own index entry, so reading one header confirms a match. */
    private boolean locateLargeBatch(long offset, int from) {
        int position = segment.indexes().offsets().ceilingAfterGap(offset, BatchScan.LOOKUP_BYTES);
        return position >= from && segment.scan(position, BatchScan.LOOKUP_BYTES).nextHeader() == BatchScan.Step.BATCH
                && scan.batch().baseOffset() <= offset && offset <= scan.batch().lastOffset();
    }

    /** Moves to the last indexed batch that ends at or before an offset, or to {@code from} if that is later. */
    BatchScan.Step moveBefore(long offset, int from) {
        OffsetIndex index = segment.indexes().offsets();
        int last = index.slotFor(offset);
        for (int slot = last; slot >= 0 && slot > last - MAX_WRONG_ENTRIES; slot--) {
            int position = index.position(slot);
            if (position > 0 && position <= from) {
                break;
            }
            if (hasBatchUpTo(position, Math.min(offset, index.offset(slot)))) {
                return BatchScan.Step.BATCH;
            }
        }
        return segment.scan(from, BatchScan.LOOKUP_BYTES).next();
    }

    /**
     * Validates an index entry: its position must hold a batch that ends at or before {@code offset}. Position 0 is
     * invalid, because a segment's first batch is never indexed.
     */
    private boolean hasBatchUpTo(int position, long offset) {
        if (segment.corruption().skip(position) != position) {
            return false;
        }
        boolean isRight = position > 0 && segment.scan(position, BatchScan.LOOKUP_BYTES).next() == BatchScan.Step.BATCH
                && scan.batch().baseOffset() > segment.baseOffset() && scan.batch().lastOffset() <= offset;
        hasMetWrongEntry |= !isRight;
        return isRight;
    }

    /** See {@link Segment#offsetBoundAt}. */
    long offsetBoundAt(int position) {
        OffsetIndex index = segment.indexes().offsets();
        int slot = index.firstSlotFrom(position);
        boolean isKnown = slot < index.entries() && hasBatchUpTo(index.position(slot), index.offset(slot));
        return isKnown ? index.offset(slot) : Long.MAX_VALUE;
    }

    /** See {@link Segment#locateTimestamp}. */
    boolean locateTimestamp(long timestampMs, long fromOffset) {
        TimeIndex index = segment.indexes().times();
        long startOffset = index.lookupBefore(timestampMs);
        boolean skips = startOffset > Math.max(fromOffset, segment.baseOffset())
                && locateWithTimestamp(startOffset, index.timestampBefore(timestampMs));
        if (!skips && !locate(fromOffset, 0)) {
            return false;
        }
        BatchScan.Step step = BatchScan.Step.BATCH;
        while (step == BatchScan.Step.BATCH && scan.batch().maxTimestamp() < timestampMs) {
            step = scan.next();
        }
        return isAtBatch(step);
    }

    /**
     * Positions the scan at the batch that a time index entry refers to. Returns false if the batch is missing or its
     * largest timestamp differs from the entry.
     */
    private boolean locateWithTimestamp(long offset, long timestampMs) {
        boolean isRight = locate(offset, 0) && scan.batch().maxTimestamp() == timestampMs;
        hasMetWrongEntry |= !isRight && segment.corruption().ranges().isEmpty();
        return isRight;
    }

    private boolean isAtBatch(BatchScan.Step step) {
        if (step == BatchScan.Step.INVALID) {
            throw new CorruptFileException(segment.file().path(),
                    "at position " + scan.position() + ": " + scan.problem());
        }
        return step == BatchScan.Step.BATCH;
    }

    /** Whether a lookup has encountered an invalid index entry since the last call. */
    boolean takeWrongEntry() {
        boolean hasMet = hasMetWrongEntry;
        hasMetWrongEntry = false;
        return hasMet;
    }
}
