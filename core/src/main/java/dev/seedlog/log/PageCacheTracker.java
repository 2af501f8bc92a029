package dev.seedlog.log;

import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.Timer;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.PageCache;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log's readers from blocking the shard's event loop on disk I/O. Only data that this process has recently
 * appended or prefetched counts as cached ({@link PageCache}). A lookup that is about to read any other part of a
 * segment or an index is aborted, and the caller repeats it after a prefetch on another thread. A sequential reader
 * waits only on its first read, because the next range is prefetched while it reads the current range.
 *
 * <p>The estimate is wrong if the operating system has evicted the data early. The read then blocks the event loop,
 * and corrects the estimate for the shard's other logs in the directory.
 */
final class PageCacheTracker implements PageCache.ReadGuard {

    /** The size of a prefetch: enough for several fetches. */
    static final int AHEAD_BYTES = 4 * 1024 * 1024;
    /** The maximum number of queued or running prefetches for one log. */
    static final int MAX_PENDING = 16;
    /** A prefetched range stays usable for at least this long, so that readers progress under any load. */
    private static final long MIN_LIFETIME_NANOS = Nanos.ofSeconds(1);
    /** The end of a range that includes future appends to the file. */
    private static final long ENTIRE_FILE = Long.MAX_VALUE;

    private final LogState log;
    private final RecentAppends recentAppends;
    private final Runnable onPrefetched;
    private final List<Range> ranges = new ArrayList<>(0);
    /** Background work that waits for the next prefetch to complete. */
    private final List<Runnable> retries = new ArrayList<>(0);
    private @Nullable Timer expiry;
    /** Whether fault injection makes the current lookup treat recent appends as evicted. */
    private boolean distrustsAppends;
    /** The file that the current lookup is scanning forward, and the positions of its first and latest read. */
    private @Nullable DiskFile scanned;
    private long scanStart;
    private long scanPosition;

    PageCacheTracker(LogState log, RecentAppends recentAppends, Runnable onPrefetched) {
        this.log = log;
        this.recentAppends = recentAppends;
        this.onPrefetched = onPrefetched;
    }

    /** A byte range whose prefetch is in progress or complete. */
    private static final class Range {
        private final DiskFile file;
        private final long from;
        private final long to;
        /** Null while the prefetch is in progress. */
        private PageCache.@Nullable Arrival arrival;

        private Range(DiskFile file, long from, long to) {
            this.file = file;
            this.from = from;
            this.to = to;
        }

        private boolean covers(DiskFile other, long position) {
            return file == other && from <= position && position < to;
        }
    }

    /** See {@link LogLookup#withoutBlocking}. */
    <T> T withoutBlocking(Supplier<T> lookup) {
        distrustsAppends = log.context.faults().at("log.read.cold");
        scanned = null;
        expire();
        return log.context.pageCache().guarded(this, lookup);
    }

    /**
     * Whether the data that a lookup reads is cached. If it is not, {@code retry} runs after a prefetch, possibly
     * before this method returns.
     */
    boolean tryLoad(Runnable lookup, Runnable retry) {
        try {
            return withoutBlocking(() -> {
                lookup.run();
                return true;
            });
        } catch (NotLoadedException e) {
            if (ranges.stream().anyMatch(range -> range.arrival == null)) {
                retries.add(retry);
            } else {
                retry.run();
            }
            return false;
        }
    }

    @Override
    public void beforeRead(DiskFile file, long position, int lengthBytes) {
        if (file != scanned || position < scanPosition || position - scanPosition > AHEAD_BYTES) {
            scanned = file;
            scanStart = position;
        }
        scanPosition = position;
        long end = position + lengthBytes;
        long cachedEnd = cachedEnd(file, position);
        if (cachedEnd >= end || cachedEnd >= file.size()) {
            return;
        }
        if (file.path().endsWith(LogFileNames.LOG)) {
            // A repeated lookup scans from its start again. Doubling the range keeps the total work linear.
            prefetch(file, cachedEnd, scanStart, scanStart + Math.max(AHEAD_BYTES, 2 * (end - scanStart)));
        } else {
            prefetch(file, 0, 0, ENTIRE_FILE);
        }
        throw new NotLoadedException();
    }

    /** The end of the cached bytes that start at a position; the position itself if it is not cached. */
    private long cachedEnd(DiskFile file, long position) {
        long end = position;
        while (distrustsAppends || !recentAppends.covers(file, end)) {
            long before = end;
            for (Range range : ranges) {
                end = range.arrival != null && range.covers(file, end) ? range.to : end;
            }
            if (end == before) {
                return end;
            }
        }
        return ENTIRE_FILE;
    }

    /** Returns the number of cached bytes starting at a segment position, and prefetches more if few remain. */
    int readAhead(int segmentNumber, int position) {
        Segment segment = log.segments.get(segmentNumber);
        long cachedEnd = cachedEnd(segment.file(), position);
        if (cachedEnd - position < AHEAD_BYTES / 2) {
            if (cachedEnd < segment.sizeBytes()) {
                prefetch(segment.file(), cachedEnd, cachedEnd, cachedEnd + AHEAD_BYTES);
            } else if (segmentNumber + 1 < log.segments.size()) {
                Segment next = log.segments.get(segmentNumber + 1);
                if (next.sizeBytes() > 0 && cachedEnd(next.file(), 0) == 0) {
                    prefetch(next.file(), 0, 0, AHEAD_BYTES);
                    next.indexes().fileOfOffsets().ifPresent(index -> prefetch(index, 0, 0, ENTIRE_FILE));
                }
            }
        }
        return (int) Math.min(cachedEnd, segment.sizeBytes()) - position;
    }

    /** Prefetches a range, unless another range already covers the {@code needed} position. */
    private void prefetch(DiskFile file, long needed, long from, long to) {
        if (ranges.stream().anyMatch(range -> range.covers(file, needed))
                || ranges.stream().filter(range -> range.arrival == null).count() == MAX_PENDING) {
            return;
        }
        long end = Math.min(to, file.size());
        if (end > from) {
            log.context.probes().hit("log.read.prefetched");
            Range range = new Range(file, from, to == ENTIRE_FILE ? to : end);
            ranges.add(range);
            log.context.prefetchQueue().submit(() -> start(range), failure -> arrived(range, failure));
        }
    }

    /** The file may have been deleted or truncated while the prefetch was queued. */
    private void start(Range range) {
        long bytes = PageCache.isOpen(range.file) ? Math.min(range.to, range.file.size()) - range.from : 0;
        if (bytes <= 0) {
            arrived(range, null);
            return;
        }
        FileRegion region = range.file.region(range.from, (int) Math.min(Integer.MAX_VALUE, bytes));
        log.context.prefetchQueue().prefetch(range.file, region, failure -> arrived(range, failure));
        region.release();
    }

    private void arrived(Range range, @Nullable DiskException failure) {
        if (log.isClosed()) {
            return;
        }
        if (failure != null) {
            // Let the scrubber determine whether this is a bad sector or a failed disk.
            log.segments.all().stream().filter(each -> each.file() == range.file).findFirst()
                    .ifPresent(log.corruption::suspect);
        }
        range.arrival = log.context.pageCache().now();
        if (expiry == null) {
            expiry = log.context.timers().create("prefetch expiry", this::expire);
        }
        expiry.startIn(PageCache.LIFETIME_NANOS);
        List<Runnable> due = List.copyOf(retries);
        retries.clear();
        due.forEach(Runnable::run);
        onPrefetched.run();
    }

    private void expire() {
        if (!ranges.isEmpty()) {
            ranges.removeIf(this::isEvicted);
        }
    }

    private boolean isEvicted(Range range) {
        // An index is small, and must stay cached until the batches that it points to have been prefetched.
        long minNanos = range.to == ENTIRE_FILE ? PageCache.LIFETIME_NANOS : MIN_LIFETIME_NANOS;
        return range.arrival != null && log.context.clock().nanoTime() - range.arrival.nanos() >= minNanos
                && log.context.pageCache().ageOf(range.arrival) >= 1;
    }
}
