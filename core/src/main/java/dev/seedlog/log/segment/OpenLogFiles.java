package dev.seedlog.log.segment;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the open files of a shard's logs. Above the soft limit, the CLOCK algorithm closes files that were not used
 * recently. It flushes them first, because the operating system may forget the failed write-back of a closed file.
 *
 * <p>One turn may use more files than can be flushed in time. At the hard limit, files in use are closed too: first
 * flushed ones, then those whose flush waits in the queue and will open them again.
 *
 * <p>A file stays open while a region or a running flush holds it. {@link FileLimits} keeps those below the hard limit.
 */
final class OpenLogFiles {

    private static final int MAX_LOOKED_AT = 8;
    private static final int MAX_LOOKED_AT_FOR_FLUSHED = 64;
    private static final long SHORTAGE_NANOS = Nanos.ofMillis(60_000);

    /** A file that can be closed for a while. */
    abstract static class Entry {
        private int place;

        /**
         * Closes the file if it was not used since the last call and has nothing unflushed.
         *
         * @return whether it did
         */
        abstract boolean closeIfIdle();

        /** Closes the file if it has nothing unflushed, and returns whether it did. */
        abstract boolean closeIfFlushed();

        /** Closes the file unless its flush can start at once, and returns whether it did. */
        abstract boolean closeBeforeFlush();
    }

    private final HeldFiles held = new HeldFiles();
    private final Timer shortageEnd;
    private final List<Entry> open = new ArrayList<>();
    private FileLimits limits;
    private int hand;

    OpenLogFiles(FileLimits usual, Timers timers) {
        this.limits = usual;
        this.shortageEnd = timers.create("descriptor shortage", () -> limits = usual);
    }

    boolean canHoldFile() {
        return held.isBelow(limits.maxHeldFiles());
    }

    /** Limits the files to half of those that are open, for a minute. Returns whether one was closed. */
    boolean shrink() {
        int before = open.size();
        limits = new FileLimits(before / 2, limits.wantedFiles());
        shortageEnd.startIn(SHORTAGE_NANOS);
        closeInUseAbove(before / 2, null);
        return open.size() < before;
    }

    HeldFiles held() {
        return held;
    }

    /** Adds an open file; others may be closed. */
    void opened(Entry file) {
        file.place = open.size();
        open.add(file);
        closeAbove(limits.maxIdleFiles(), MAX_LOOKED_AT, file, Entry::closeIfIdle);
        closeInUseAbove(limits.maxOpenFiles() - held.countClosed(), file);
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

    /** Removes a closed file; the last one takes its place. */
    void closed(Entry file) {
        Entry last = open.remove(open.size() - 1);
        if (last != file) {
            open.set(file.place, last);
            last.place = file.place;
        }
    }
}
