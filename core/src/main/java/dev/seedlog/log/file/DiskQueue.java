package dev.seedlog.log.file;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.FlushDone;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * Limits the number of concurrent log flushes or prefetches (background reads into the page cache). Each operation
 * keeps a file open, and thousands of logs may request an operation in the same event loop iteration. Operations beyond
 * the limit wait in FIFO order and need no file descriptor until they start.
 */
public final class DiskQueue {

    /** The waiting operations. Each returns false if it still cannot start. */
    private final ArrayDeque<BooleanSupplier> waiting = new ArrayDeque<>(0);
    private final Disk disk;
    private int maxRunning;
    private int running;
    private boolean isRetryScheduled;

    public DiskQueue(Disk disk, int maxRunning) {
        this.disk = disk instanceof ReclaimingDisk reclaiming ? reclaiming.withoutSpares() : disk;
        this.maxRunning = maxRunning;
    }

    /**
     * Creates a queue with no concurrency limit, in which operations wait only for a file descriptor. Intended for
     * files whose number does not grow with the partition count.
     */
    public static DiskQueue unlimited(Disk disk) {
        return new DiskQueue(disk, Integer.MAX_VALUE);
    }

    /** The disk on which the operations of this queue open their files. */
    public Disk disk() {
        return disk;
    }

    /** Changes the limit, which must be positive. Waiting operations are reconsidered when an operation completes. */
    public void limitTo(int newMaxRunning) {
        maxRunning = newMaxRunning;
    }

    /** Whether the limit of running operations is reached. */
    private boolean isFull() {
        return running >= maxRunning;
    }

    /**
     * Runs {@code start} as soon as the queue has capacity. The action may call {@link #flush} or {@link #prefetch}
     * once. It is retried later if no file descriptor is available.
     *
     * @param onLateFailure receives the exception if the action fails after having been queued
     * @throws DiskException if the action runs immediately and fails
     */
    public void submit(Runnable start, DiskDone onLateFailure) {
        if (!isFull() && waiting.isEmpty() && tryStart(start)) {
            return;
        }
        waiting.add(() -> {
            try {
                return tryStart(start);
            } catch (DiskException e) {
                onLateFailure.onDone(e);
                return true;
            }
        });
    }

    private boolean tryStart(Runnable start) {
        try {
            start.run();
            return true;
        } catch (DiskException e) {
            if (e.kind() != DiskException.Kind.TOO_MANY_OPEN_FILES || !(disk instanceof ReclaimingDisk reclaiming)) {
                throw e;
            }
            if (!isRetryScheduled) {
                isRetryScheduled = true;
                reclaiming.retryLater(this::retry);
            }
            return false;
        }
    }

    private void retry() {
        isRetryScheduled = false;
        startWaiting();
    }

    /** Starts a flush. The caller must have ensured that the queue has capacity. */
    public void flush(DiskFile file, FlushDone done) {
        file.flush((generation, end, failure) -> {
            running--;
            done.onFlushed(generation, end, failure);
            startWaiting();
        });
        running++;
    }

    /** Starts a prefetch. The caller must have ensured that the queue has capacity. */
    public void prefetch(DiskFile file, FileRegion region, DiskDone done) {
        prefetch(file, region, () -> {}, done);
    }

    /** Starts a prefetch with an inspection; see {@link DiskFile#prefetch(FileRegion, Runnable, DiskDone)}. */
    public void prefetch(DiskFile file, FileRegion region, Runnable inspection, DiskDone done) {
        file.prefetch(region, inspection, failure -> {
            running--;
            done.onDone(failure);
            startWaiting();
        });
        running++;
    }

    private void startWaiting() {
        while (!isFull() && !waiting.isEmpty()) {
            BooleanSupplier next = waiting.remove();
            if (!next.getAsBoolean()) {
                waiting.addFirst(next);
                return;
            }
        }
    }
}
