package dev.seedlog.log.segment;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A log's segments, ordered by base offset. The last segment is the active segment, which receives appends. */
public final class SegmentList {

    private final ArrayList<Segment> segments = new ArrayList<>(1);
    private long insertions;

    /** The number of segments. */
    public int size() {
        return segments.size();
    }

    /** The segment at this zero-based index. */
    public Segment get(int number) {
        return segments.get(number);
    }

    /** The oldest segment. */
    public Segment first() {
        return segments.get(0);
    }

    /** The last segment, to which batches are appended. */
    public Segment active() {
        return segments.getLast();
    }

    /** Whether there is no segment. */
    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /** Adds the new active segment. */
    public void add(Segment segment) {
        assert isEmpty() || segment.baseOffset() > active().baseOffset() : "segments are out of order";
        segments.add(segment);
    }

    /** Adds a segment before all others. */
    public void addFirst(Segment segment) {
        assert isEmpty() || segment.baseOffset() < first().baseOffset() : "segments are out of order";
        segments.add(0, segment);
    }

    /** Inserts a segment in offset order. Returns the segment with the same base offset that it replaces, if any. */
    public @Nullable Segment put(Segment segment) {
        insertions++;
        int number = floor(segment.baseOffset());
        if (hasBase(segment.baseOffset())) {
            return segments.set(number, segment);
        }
        segments.add(number + 1, segment);
        return null;
    }

    /** The number of calls to {@link #put}. Each insertion changes where the previous segment ends. */
    public long insertions() {
        return insertions;
    }

    public Segment removeLast() {
        return segments.removeLast();
    }

    /** Removes the segment at this index. */
    public void remove(int number) {
        segments.remove(number);
    }

    public boolean contains(Segment segment) {
        return hasBase(segment.baseOffset()) && get(floor(segment.baseOffset())) == segment;
    }

    public Segment removeFirst() {
        return segments.remove(0);
    }

    /** Replaces {@code count} segments, starting at index {@code number}, with a single segment. */
    public void replace(int number, int count, Segment by) {
        assert by.baseOffset() == get(number).baseOffset() : "a replacement must keep the base offset";
        segments.subList(number, number + count).clear();
        segments.add(number, by);
    }

    /** The segment before this one. */
    public @Nullable Segment before(Segment segment) {
        int number = floor(segment.baseOffset());
        return number > 0 ? segments.get(number - 1) : null;
    }

    /** The index of the last segment whose base offset is at most {@code offset}, or -1 if there is none. */
    public int floor(long offset) {
        int low = 0;
        int high = segments.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        assert high < 0 || get(high).baseOffset() <= offset : "the segment starts after the offset";
        assert high + 1 == size() || get(high + 1).baseOffset() > offset : "a later segment contains the offset";
        return high;
    }

    /** Whether a segment has this base offset. */
    public boolean hasBase(long offset) {
        int number = floor(offset);
        return number >= 0 && segments.get(number).baseOffset() == offset;
    }

    /** The end offset of segment {@code number}: the next segment's base offset, or {@code logEndOffset}. */
    public long endOffset(int number, long logEndOffset) {
        return number + 1 < segments.size() ? segments.get(number + 1).baseOffset() : logEndOffset;
    }

    /** The size of all segments. */
    public long sizeBytes() {
        long bytes = 0;
        for (Segment segment : segments) {
            bytes += segment.sizeBytes();
        }
        return bytes;
    }

    /** The segments in ascending order, as a view of this list. */
    public List<Segment> all() {
        return segments;
    }

    void clear() {
        segments.clear();
    }
}
