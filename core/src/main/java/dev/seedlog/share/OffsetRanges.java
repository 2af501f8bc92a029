package dev.seedlog.share;

import java.util.ArrayList;
import java.util.List;

/**
 * A sorted list of in-flight ranges that covers every offset from the start offset to the end offset, without gaps. An
 * update takes at most linear time in the number of ranges.
 */
final class OffsetRanges {

    private final ArrayList<InFlightRange> ranges = new ArrayList<>(0);
    private long startOffset;

    OffsetRanges(long startOffset) {
        this.startOffset = startOffset;
    }

    long startOffset() {
        return startOffset;
    }

    /** The offset after the last range. */
    long endOffset() {
        return ranges.isEmpty() ? startOffset : ranges.getLast().lastOffset + 1;
    }

    List<InFlightRange> all() {
        return ranges;
    }

    /** The ranges from the one that contains an offset on. The view ends with the next change. */
    List<InFlightRange> from(long offset) {
        return ranges.subList(indexOf(offset), ranges.size());
    }

    /**
     * The ranges that cover exactly these offsets, as far as they are not below the start. Offsets beyond the end are
     * added as available ones. The view ends with the next change.
     */
    List<InFlightRange> exactly(long firstOffset, long lastOffset) {
        if (lastOffset < Math.max(firstOffset, startOffset)) {
            return List.of();
        }
        if (lastOffset >= endOffset()) {
            ranges.add(new InFlightRange(endOffset(), lastOffset, RecordState.AVAILABLE, 0));
        }
        int from = splitAt(Math.max(firstOffset, startOffset));
        return ranges.subList(from, splitAt(lastOffset + 1));
    }

    /** Returns the index of the range that now starts at an offset. */
    private int splitAt(long offset) {
        int index = indexOf(offset);
        if (index < ranges.size() && ranges.get(index).firstOffset < offset) {
            ranges.add(index + 1, ranges.get(index).splitAt(offset));
            return index + 1;
        }
        return index;
    }

    /** The index of the first range that does not end before an offset. */
    private int indexOf(long offset) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).lastOffset < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void clear() {
        ranges.clear();
        ranges.trimToSize();
    }

    /** Advances the start over the records that are done, and joins neighbours that are alike. */
    void compact(long writtenChange) {
        int kept = 0;
        for (InFlightRange range : ranges) {
            if (kept == 0 && range.state.isFinal()) {
                startOffset = range.lastOffset + 1;
            } else if (kept == 0 || !ranges.get(kept - 1).tryAbsorb(range, writtenChange)) {
                ranges.set(kept++, range);
            }
        }
        boolean hasShrunkMuch = ranges.size() > 4 * kept + 16;
        ranges.subList(kept, ranges.size()).clear();
        if (hasShrunkMuch) {
            ranges.trimToSize();
        }
    }
}
