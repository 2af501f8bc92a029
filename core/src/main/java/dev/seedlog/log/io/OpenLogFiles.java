package dev.seedlog.log.io;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.file.DiskQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of files that a shard's logs keep open. Above the soft limit, the CLOCK algorithm closes files that
 * have not been used recently. Files are flushed before being closed, because the operating system may not report a
 * write-back failure for a closed file.
 *
 * <p>A single event loop iteration can touch more files than can be flushed in time. At the hard limit, recently used
 * files are therefore closed as well: first files that are already flushed, then files with a queued flush, which
 * reopens the file when it runs.
 *
 * <p>Below both open file limits, a timer advances the clock hand and closes idle files that need no flush. This
 * eventually frees the descriptors and memory used by old segments.
 *
 * <p>A file stays open while a file region or a running flush refers to it. {@link FileLimits} keeps the number of such
 * files below the hard limit.
 */
final class OpenLogFiles {

    private static final int MAX_LOOKED_AT = 8;
    private static final int MAX_LOOKED_AT_FOR_FLUSHED = 64;
    private static final int SHORTAGE_FLUSHES_PART = 8;
    private static final long SHORTAGE_NANOS = Nanos.ofMillis(60_000);
    private static final long SWEEP_NANOS = Nanos.ofSeconds(1);
    private static final int MAX_LOOKED_AT_IN_SWEEP = 64;
    /** The periodic sweep closes nothing while at most this many files are open. */
    private static final int MAX_UNSWEPT_FILES = 128;

    /** A file that can be closed temporarily and reopened later. */
    abstract static class Entry {
        private int place;

        /** Whether all writes are flushed. */
        abstract boolean isFlushed();

        /**
         * Closes the file if it was not used since the last call and has nothing unflushed.
         *
         * @return whether it did
         */
        abstract boolean closeIfIdle();

        /** Closes the file if it has nothing unflushed, and returns whether it did. */
        abstract boolean closeIfFlushed();

        /** Requests a flush and closes the file, unless the flush starts immediately. Returns whether it was closed. */
        abstract boolean closeBeforeFlush();
    }

    private final HeldFiles held = new HeldFiles();
    private final DiskQueue flushes;
    private final DiskQueue prefetches;
    private final Timer shortageEnd;
    private final Timer sweep;
    private final List<Entry> open = new ArrayList<>();
    private FileLimits limits;
    private int hand;

    OpenLogFiles(FileLimits usual, DiskQueue flushes, DiskQueue prefetches, Timers timers) {
        this.flushes = flushes;
        this.prefetches = prefetches;
        this.limits = usual;
        this.sweep = timers.create("unused files", this::closeUnused);
        this.shortageEnd = timers.create("descriptor shortage", () -> {
            limits = usual;
            flushes.limitTo(usual.maxFlushes());
            prefetches.limitTo(usual.maxPrefetches());
        });
    }

    /** Always false during a descriptor shortage, so that a stalled client cannot pin the last descriptors. */
    boolean canHoldFile() {
        return !shortageEnd.armed() && held.isBelow(limits.maxHeldFiles());
    }

    /** Lowers the limit to half the number of open files for one minute. Returns whether any file was closed. */
    boolean shrink() {
        int before = open.size();
        limits = new FileLimits(before / 2, limits.wantedFiles());
        // Reduce flush concurrency, because a file cannot be closed while its flush is running.
        flushes.limitTo(Math.max(1, Math.min(limits.maxFlushes(), before / SHORTAGE_FLUSHES_PART)));
        prefetches.limitTo(1);
        shortageEnd.startIn(SHORTAGE_NANOS);
        closeInUseAbove(before / 2, null);
        return open.size() < before;
    }

    HeldFiles held() {
        return held;
    }

    /** Registers a newly opened file, and closes other files if a limit is exceeded. */
    void opened(Entry file) {
        file.place = open.size();
        open.add(file);
        closeAbove(limits.maxIdleFiles(), MAX_LOOKED_AT, file, Entry::closeIfIdle);
        closeInUseAbove(limits.maxOpenFiles() - held.countClosed(), file);
        scheduleSweep();
    }

    private void scheduleSweep() {
        if (open.size() > MAX_UNSWEPT_FILES && !sweep.armed()) {
            sweep.startIn(SWEEP_NANOS);
        }
    }

    private void closeUnused() {
        closeAbove(MAX_UNSWEPT_FILES, MAX_LOOKED_AT_IN_SWEEP, null, file -> file.isFlushed() && file.closeIfIdle());
        scheduleSweep();
    }

    private void closeInUseAbove(int limit, @Nullable Entry kept) {
        closeAbove(limit, MAX_LOOKED_AT_FOR_FLUSHED, kept, Entry::closeIfFlushed);
        closeAbove(limit, 2 * open.size(), kept, Entry::closeBeforeFlush);
    }

    private void closeAbove(int limit, int maxLookedAt, @Nullable Entry kept, Predicate<Entry> tryClose) {
        for (int looked = 0; looked < maxLookedAt && open.size() > limit; looked++) {
            hand = hand < open.size() ? hand : 0;
            Entry candidate = open.get(hand);
            if (candidate == kept || !tryClose.test(candidate)) {
                hand++;
            }
        }
    }

    /** Removes a closed file from the list, and moves the last entry into its slot. */
    void closed(Entry file) {
        Entry last = open.removeLast();
        if (last != file) {
            open.set(file.place, last);
            last.place = file.place;
        }
    }
}
