package dev.seedlog.log;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates which parts of a log are in the page cache, so that reads do not block the shard's event loop on disk I/O.
 * Recently appended and recently prefetched data is assumed to be cached. Any other read waits for a prefetch that runs
 * outside the event loop. A sequential reader waits only once, because the next range is prefetched while it reads the
 * current range.
 *
 * <p>The estimate is wrong if the operating system has evicted the data. The read then blocks the event loop for one
 * disk access.
 */
final class PageCacheTracker {

    /** The number of bytes at the tail of a log that are assumed to be in the page cache. */
    static final long RECENT_BYTES = 64L * 1024 * 1024;
    /** The size of a prefetch: enough for several fetches. */
    static final int AHEAD_BYTES = 4 * 1024 * 1024;
    /** The maximum number of ranges tracked per log. Each concurrent reader needs two; additional readers wait. */
    static final int MAX_RANGES = 16;
    /** The time that prefetched bytes are assumed to stay in the page cache. */
    private static final long WARM_NANOS = 30_000_000_000L;

    private final LogState log;
    private final Runnable onPrefetched;
    private final List<Range> ranges = new ArrayList<>(0);
    private boolean awaitsQueue;

    PageCacheTracker(LogState log, Runnable onPrefetched) {
        this.log = log;
        this.onPrefetched = onPrefetched;
    }

    /** A byte range of a segment whose prefetch is in progress or complete. */
    private static final class Range {
        private final Segment segment;
        private final int from;
        private final int to;
        private boolean arrived;
        private long untilNanos;

        private Range(Segment segment, int from, int to) {
            this.segment = segment;
            this.from = from;
            this.to = to;
        }

        private boolean covers(Segment other, int position) {
            return segment == other && from <= position && position < to;
        }
    }

    /**
     * Returns the end position of the cached data that starts at {@code position}. If the data is not cached, returns
     * -1 and requests a prefetch; the log's listener is notified when the prefetch completes.
     */
    int warmUpTo(int segmentNumber, int position) {
        Segment segment = log.segments.get(segmentNumber);
        Range known = find(segment, position);
        if (known != null) {
            return known.arrived ? prefetchNext(segmentNumber, position, known) : -1;
        }
        if (isInMemory(segmentNumber, position)) {
            return segment.sizeBytes();
        }
        prefetch(segment, position);
        return -1;
    }

    /** Prefetches the next range once a reader is in the second half of this one. */
    private int prefetchNext(int segmentNumber, int position, Range range) {
        boolean endOfSegment = range.to == range.segment.sizeBytes();
        int number = endOfSegment ? segmentNumber + 1 : segmentNumber;
        if (number == log.segments.size() || position - range.from < (range.to - range.from) / 2) {
            return range.to;
        }
        Segment segment = log.segments.get(number);
        int from = endOfSegment ? 0 : range.to;
        Range next = find(segment, from);
        if (next == null && from < segment.sizeBytes() && !isInMemory(number, from)) {
            prefetch(segment, from);
        }
        return next != null && next.arrived && !endOfSegment ? next.to : range.to;
    }

    private boolean isInMemory(int segmentNumber, int position) {
        return isRecent(segmentNumber, position) && !log.context.faults().at("log.read.cold");
    }

    private @Nullable Range find(Segment segment, int position) {
        long now = log.context.clock().nanoTime();
        ranges.removeIf(range -> range.arrived && range.untilNanos - now < 0);
        for (Range range : ranges) {
            if (range.covers(segment, position)) {
                return range;
            }
        }
        return null;
    }

    private boolean isRecent(int segmentNumber, int position) {
        long behindBytes = -position;
        for (int number = segmentNumber; number < log.segments.size() && behindBytes <= RECENT_BYTES; number++) {
            behindBytes += log.segments.get(number).sizeBytes();
        }
        return behindBytes <= RECENT_BYTES;
    }

    private void prefetch(Segment segment, int position) {
        if (log.context.prefetchQueue().isFull()) {
            awaitQueue();
            return;
        }
        if (ranges.size() == MAX_RANGES && !dropOldest()) {
            return;
        }
        log.context.probes().hit("log.read.prefetched");
        int to = position + Math.min(AHEAD_BYTES, segment.sizeBytes() - position);
        Range range = new Range(segment, position, to);
        ranges.add(range);
        FileRegion region = segment.region(position, to - position);
        log.context.prefetchQueue().prefetch(segment.file(), region, failure -> arrived(range, failure));
        region.release();
    }

    /** Lets the readers try again when other prefetches have ended. */
    private void awaitQueue() {
        if (!awaitsQueue) {
            awaitsQueue = true;
            log.context.prefetchQueue().await(() -> {
                awaitsQueue = false;
                if (!log.closed) {
                    onPrefetched.run();
                }
            });
        }
    }

    /** Drops the oldest range that is not being prefetched. */
    private boolean dropOldest() {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).arrived) {
                ranges.remove(i);
                return true;
            }
        }
        return false;
    }

    private void arrived(Range range, @Nullable DiskException failure) {
        if (log.closed) {
            return;
        }
        if (failure != null) {
            // Let the scrubber determine whether this is a bad sector or a failed disk.
            log.corruption.suspect(range.segment);
        }
        range.arrived = true;
        range.untilNanos = log.context.clock().nanoTime() + WARM_NANOS;
        onPrefetched.run();
    }
}
