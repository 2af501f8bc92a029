package dev.seedlog.log;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.Timer;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.Segment;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Deletes the files of removed segments after {@code file.delete.delay.ms}, because in-flight fetches may still be
 * reading them. The files have already been renamed, so recovery deletes any that remain after a crash.
 *
 * <p>A pending segment still uses heap, and a topic's owner can choose an unlimited delay. The delay is therefore cut
 * short while the segment budget is exhausted.
 */
final class DelayedDeletes {

    private record PendingDeletion(long deadlineNanos, Segment segment, List<String> paths) {
    }

    private final LogState log;
    private final Timer timer;
    /** Ordered by deadline, because the delay can be lowered. */
    private final PriorityQueue<PendingDeletion> pending =
            new PriorityQueue<>(1, Comparator.comparingLong(PendingDeletion::deadlineNanos));

    DelayedDeletes(LogState log) {
        this.log = log;
        this.timer = log.context.timers().create("log file delete", this::deleteDue);
    }

    void add(Segment segment, List<String> paths, long delayMs) {
        long delayNanos = Math.max(0, Math.min(delayMs, Long.MAX_VALUE / 4_000_000)) * 1_000_000;
        PendingDeletion deletion = new PendingDeletion(log.context.clock().nanoTime() + delayNanos, segment, paths);
        pending.add(deletion);
        if (log.context.isSegmentBudgetExhausted()) {
            timer.startIn(0);
        } else if (pending.element() == deletion) {
            timer.startIn(delayNanos);
        }
    }

    private void deleteDue() {
        long now = log.context.clock().nanoTime();
        while (!pending.isEmpty()
                && (pending.element().deadlineNanos <= now || log.context.isSegmentBudgetExhausted())) {
            delete(pending.remove());
        }
        if (!pending.isEmpty()) {
            timer.startIn(pending.element().deadlineNanos - now);
        }
    }

    /** Deletes all pending files immediately. Only safe if no fetch has read from them. */
    void deleteAll() {
        timer.stop();
        while (!pending.isEmpty()) {
            delete(pending.remove());
        }
    }

    private void delete(PendingDeletion files) {
        files.segment.close();
        if (!log.context.health().isOnline()) {
            return;
        }
        try {
            for (String path : files.paths) {
                SmallFiles.deleteIfExists(log.context.disk(), path);
            }
        } catch (DiskException e) {
            log.context.health().fail("deleting " + files.segment, e);
        }
    }

    /** Closes the pending files. They are deleted the next time the log is loaded. */
    void stop() {
        timer.stop();
        while (!pending.isEmpty()) {
            pending.remove().segment.close();
        }
    }
}
