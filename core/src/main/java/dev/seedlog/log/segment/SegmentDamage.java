package dev.seedlog.log.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The known damage of one segment. Scans of the segment skip it. */
public final class SegmentDamage {

    private List<DamagedRange> ranges = List.of();
    private boolean skippedByReplay;
    private long firstUndecidedOffset = Long.MAX_VALUE;
    private final OffsetsClearance clearance = new OffsetsClearance();

    /** Whether the offsets of the segment were verified for followers. */
    public OffsetsClearance clearance() {
        return clearance;
    }

    /** The ranges, in ascending order. */
    public List<DamagedRange> ranges() {
        return ranges;
    }

    /** Adds a range that overlaps no other one. */
    public void add(DamagedRange range) {
        List<DamagedRange> all = new ArrayList<>(ranges);
        all.add(range);
        all.sort(Comparator.comparingInt(DamagedRange::startPosition));
        ranges = List.copyOf(all);
    }

    /** Removes a range that was repaired or accepted. */
    public void remove(DamagedRange range) {
        keep(ranges.stream().filter(other -> !other.equals(range)).toList());
    }

    /** The segment was truncated. A range that contains the new end keeps its bytes, and ends there. */
    void truncateTo(int position, long endOffset) {
        keep(ranges.stream().filter(range -> range.isHole() ? range.startOffset() < endOffset
                : range.startPosition() < position)
                .map(range -> new DamagedRange(range.startOffset(), Math.min(range.endOffset(), endOffset),
                        Math.min(range.startPosition(), position), Math.min(range.endPosition(), position),
                        range.problem()))
                .toList());
    }

    private void keep(List<DamagedRange> kept) {
        ranges = kept;
        if (kept.isEmpty()) {
            skippedByReplay = false;
            firstUndecidedOffset = Long.MAX_VALUE;
        }
    }

    /** The first position from {@code position} on that is not damaged. */
    public long skip(long position) {
        long next = position;
        for (int i = 0; i < ranges.size(); i++) {
            DamagedRange range = ranges.get(i);
            if (range.startPosition() <= next && next < range.endPosition()) {
                next = range.endPosition();
            }
        }
        return next;
    }

    /** The start of the first range that begins at {@code offset} or later; {@code otherwise} if there is none. */
    public int positionOfFirstFrom(long offset, int otherwise) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).startOffset() >= offset) {
                return Math.min(otherwise, ranges.get(i).startPosition());
            }
        }
        return otherwise;
    }

    /** The end offset of the last range before a position; -1 if there is none. */
    public long endOffsetBefore(long position) {
        long end = -1;
        for (int i = 0; i < ranges.size(); i++) {
            DamagedRange range = ranges.get(i);
            end = range.endPosition() <= position ? range.endOffset() : end;
        }
        return end;
    }

    /**
     * Notes a replay of the producer state that passes from one offset to another without a batch. If damaged bytes lie
     * between them, the state lacks their batches from now on.
     *
     * @param firstOpenOffset the start of the oldest open transaction, whose marker may be among those batches
     */
    public void onReplayed(long fromOffset, long toOffset, long firstOpenOffset) {
        for (DamagedRange range : ranges) {
            if (!range.isHole() && range.overlaps(fromOffset, toOffset)) {
                skippedByReplay = true;
                firstUndecidedOffset = Math.min(firstUndecidedOffset, firstOpenOffset);
            }
        }
    }

    /** Whether the producer state and the transaction indexes were rebuilt without the damaged batches. */
    public boolean isSkippedByReplay() {
        return skippedByReplay;
    }

    /** The start of the oldest transaction whose marker may be damaged; {@link Long#MAX_VALUE} if there is none. */
    public long firstUndecidedOffset() {
        return firstUndecidedOffset;
    }
}
