package dev.seedlog.log;

import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.Timer;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.integrity.PrefetchVerification;
import dev.seedlog.log.io.PageCache;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.RecordBatch;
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
 *
 * <p>Consumers often do not check CRCs, so they read only recent appends, and ranges whose prefetch included a
 * {@link PrefetchVerification}. After a failed verification, the consumer waits while the scrubber examines the range.
 * The read then either fails at a known corrupt range, or repeats the verification.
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
    /** Wakes the waiting consumers when a failed verification may be repeated. */
    private @Nullable Timer verificationRetry;
    /** Whether fault injection makes the current lookup treat recent appends as evicted. */
    private boolean distrustsAppends;
    /** Set during a read whose fetch has reached its {@link PrefetchLimit}. */
    private boolean isPrefetchingSuspended;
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
        /** The size of the range when it was requested. */
        private final long sizeBytes;
        /** Null while the prefetch is in progress. */
        private PageCache.@Nullable Arrival arrival;
        /** Null unless the range was prefetched for a consumer. A prefetch thread uses it until the arrival. */
        private @Nullable PrefetchVerification verification;
        /** The log's truncation count when the verification was requested, and the file's. */
        private long logTruncations;
        private long fileTruncations;

        private Range(DiskFile file, long from, long to) {
            this.file = file;
            this.from = from;
            this.to = to;
            this.sizeBytes = Math.min(to, file.size()) - from;
        }

        private boolean covers(DiskFile other, long position) {
            return file == other && from <= position && position < to;
        }
    }

    /** See {@link LogLookup#withoutBlocking}. */
    <T> T withoutBlocking(Supplier<T> lookup) {
        // The rare path treats recent records as uncached, so a fetch waits for a prefetch that may hang or fail.
        distrustsAppends = log.context.faults().at("log.read.cold");
        scanned = null;
        expire();
        return log.context.pageCache().guarded(this, lookup);
    }

    /** Runs a read that uses cached data, but starts no prefetch. */
    void withoutPrefetching(Runnable read) {
        isPrefetchingSuspended = true;
        try {
            read.run();
        } finally {
            isPrefetchingSuspended = false;
        }
    }

    /** The size of the queued and running prefetches. */
    long pendingBytes() {
        long bytes = 0;
        for (int i = 0; i < ranges.size(); i++) {
            bytes += ranges.get(i).arrival == null ? ranges.get(i).sizeBytes : 0;
        }
        return bytes;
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

    /**
     * Returns the number of bytes that a consumer may read from a batch on, and verifies more if few remain.
     *
     * @throws NotLoadedException if the batch has not been verified
     */
    int verifyAhead(int segmentNumber, int position, int batchBytes, long baseOffset) {
        Segment segment = log.segments.get(segmentNumber);
        int end = position;
        long endOffset = baseOffset;
        while (end < segment.sizeBytes()) {
            if (!distrustsAppends && recentAppends.covers(segment.file(), end)) {
                return segment.sizeBytes() - position;
            }
            PrefetchVerification verified = verifiedAt(segment.file(), end);
            if (verified == null) {
                break;
            }
            end = verified.verifiedEnd();
            endOffset = verified.verifiedEndOffset();
        }
        if (end == position) {
            // The range includes what the lookup has read, so that the repeated lookup does not need a second range.
            long from = scanned == segment.file() ? Math.min(scanStart, position) : position;
            verify(segmentNumber, from, position, baseOffset, (long) batchBytes + RecordBatch.HEADER_SIZE_BYTES);
            throw new NotLoadedException();
        }
        // Reading further ahead would be wasted with many partitions, because the ranges expire before they are used.
        if (end - position < AHEAD_BYTES / 2) {
            verifyNext(segmentNumber, end, endOffset);
        }
        return end - position;
    }

    private void verifyNext(int segmentNumber, int position, long offset) {
        if (log.corruption.has(offset)) {
            return;
        }
        if (position < log.segments.get(segmentNumber).sizeBytes()) {
            verify(segmentNumber, position, position, offset, 0);
        } else if (segmentNumber + 1 < log.segments.size()) {
            Segment next = log.segments.get(segmentNumber + 1);
            boolean isRecent = !distrustsAppends && recentAppends.covers(next.file(), 0);
            if (next.sizeBytes() > 0 && !isRecent && verify(segmentNumber + 1, 0, 0, next.baseOffset(), 0)) {
                next.indexes().fileOfOffsets().ifPresent(index -> prefetch(index, 0, 0, ENTIRE_FILE));
            }
        }
    }

    /** The completed verification that has accepted the batch at a position, or null. */
    private @Nullable PrefetchVerification verifiedAt(DiskFile file, int position) {
        for (Range range : ranges) {
            PrefetchVerification verification = range.file == file ? currentVerification(range) : null;
            if (verification != null && range.arrival != null && verification.startPosition() <= position
                    && position < verification.verifiedEnd()) {
                return verification;
            }
        }
        return null;
    }

    /** A range's verification; null if it has none, or if a truncation may have replaced the batches. */
    private @Nullable PrefetchVerification currentVerification(Range range) {
        boolean isCurrent = range.logTruncations == log.offsets.truncations()
                && range.fileTruncations == range.file.truncationGeneration();
        return isCurrent ? range.verification : null;
    }

    /**
     * Prefetches from {@code from} on, and verifies the batches from {@code position} on.
     *
     * @param neededBytes what the verification must read to accept the first batch; 0 for a read-ahead
     * @return whether a prefetch was started
     */
    private boolean verify(int segmentNumber, long from, int position, long offset, long neededBytes) {
        Segment segment = log.segments.get(segmentNumber);
        if (!canPrefetch() || ranges.stream().anyMatch(
                range -> range.covers(segment.file(), position) && isRedundant(range, position, neededBytes == 0))) {
            return false;
        }
        // During a truncation, the files may still contain batches beyond the log end and its last leader epoch.
        boolean isTruncating = log.offsets.isFileTruncationPending();
        int latestEpoch = log.epochs().latestEpoch();
        var verification = new PrefetchVerification(log, segment, position, offset, Math.max(AHEAD_BYTES, neededBytes),
                isTruncating ? -1 : log.segments.endOffset(segmentNumber, log.offsets.end()),
                isTruncating || latestEpoch < 0 ? Integer.MAX_VALUE : latestEpoch);
        Range range = new Range(segment.file(), from, verification.prefetchEnd());
        range.verification = verification;
        range.logTruncations = log.offsets.truncations();
        range.fileTruncations = segment.file().truncationGeneration();
        submit(range);
        return true;
    }

    /** Whether a range makes another verification from one of its positions pointless for now. */
    private boolean isRedundant(Range range, int position, boolean isReadAhead) {
        PrefetchVerification verification = currentVerification(range);
        if (verification == null || position < verification.startPosition()) {
            return false;
        }
        if (range.arrival == null) {
            return true;
        }
        // A read-ahead does not know the size of the first batch, and would get no further than this verification.
        return (isReadAhead && position == verification.startPosition())
                || (!verification.hasPassed() && position <= verification.verifiedEnd());
    }

    private boolean canPrefetch() {
        return !isPrefetchingSuspended && ranges.stream().filter(range -> range.arrival == null).count() < MAX_PENDING;
    }

    /** Prefetches a range, unless another range already covers the {@code needed} position. */
    private void prefetch(DiskFile file, long needed, long from, long to) {
        if (ranges.stream().anyMatch(range -> range.covers(file, needed)) || !canPrefetch()) {
            return;
        }
        long end = Math.min(to, file.size());
        if (end > from) {
            submit(new Range(file, from, to == ENTIRE_FILE ? to : end));
        }
    }

    private void submit(Range range) {
        log.context.probes().hit("log.read.prefetched");
        ranges.add(range);
        log.context.prefetchQueue().submit(() -> start(range), failure -> arrived(range, failure));
    }

    /** The file may have been deleted or truncated while the prefetch was queued. */
    private void start(Range range) {
        long bytes = PageCache.isOpen(range.file) ? Math.min(range.to, range.file.size()) - range.from : 0;
        if (bytes <= 0) {
            arrived(range, null);
            return;
        }
        FileRegion region = range.file.region(range.from, (int) Math.min(Integer.MAX_VALUE, bytes));
        PrefetchVerification verification = range.verification;
        Runnable inspection = verification == null ? () -> {} : () -> verification.run(region, range.from);
        log.context.prefetchQueue().prefetch(range.file, region, inspection, failure -> arrived(range, failure));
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
        PrefetchVerification verification = currentVerification(range);
        if (verification != null && !verification.hasPassed() && PageCache.isOpen(range.file)) {
            onVerificationFailed(verification);
        }
        if (expiry == null) {
            expiry = log.context.timers().create("prefetch expiry", this::expire);
        }
        expiry.startIn(PageCache.LIFETIME_NANOS);
        List<Runnable> due = List.copyOf(retries);
        retries.clear();
        due.forEach(Runnable::run);
        onPrefetched.run();
    }

    private void onVerificationFailed(PrefetchVerification verification) {
        log.corruption.suspect(verification.startOffset(), verification.prefetchEnd() - verification.startPosition());
        if (verificationRetry == null) {
            verificationRetry = log.context.timers().create("verification retry", () -> {
                if (!log.isClosed()) {
                    onPrefetched.run();
                }
            });
        }
        verificationRetry.startIn(MIN_LIFETIME_NANOS);
    }

    private void expire() {
        if (!ranges.isEmpty()) {
            ranges.removeIf(this::isEvicted);
        }
    }

    private boolean isEvicted(Range range) {
        // An index is small, and must stay cached until the batches that it points to have been prefetched.
        long minNanos = range.to == ENTIRE_FILE ? PageCache.LIFETIME_NANOS : MIN_LIFETIME_NANOS;
        if (range.arrival == null || log.context.clock().nanoTime() - range.arrival.nanos() < minNanos) {
            return false;
        }
        boolean hasFailed = range.verification != null && !range.verification.hasPassed();
        return hasFailed || log.context.pageCache().ageOf(range.arrival) >= 1;
    }
}
