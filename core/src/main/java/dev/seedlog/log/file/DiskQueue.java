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
 * Limits concurrent flushes or prefetches. Each keeps a file open, and thousands of logs may request one in the same
 * turn. Further operations wait in order, and need no descriptor until they start.
 */
public final class DiskQueue {

    /** Each returns false if it has to wait on. */
    private final ArrayDeque<BooleanSupplier> waiting = new ArrayDeque<>(0);
    private final Disk disk;
    private int maxRunning;
    private int running;
    private boolean isRetryScheduled;

    public DiskQueue(Disk disk, int maxRunning) {
        this.disk = disk instanceof ReclaimingDisk reclaiming ? reclaiming.withoutSpares() : disk;
        this.maxRunning = maxRunning;
    }

    /** A queue that only waits for descriptors, for files whose number does not grow with the partitions. */
    public static DiskQueue unlimited(Disk disk) {
        return new DiskQueue(disk, Integer.MAX_VALUE);
    }

    /** The disk on which the operations of this queue open their files. */
    public Disk disk() {
        return disk;
    }

    /** Changes the limit, which must be positive. Waiting operations notice that when a running one ends. */
    public void limitTo(int newMaxRunning) {
        maxRunning = newMaxRunning;
    }

    /** Whether the limit of running operations is reached. */
    public boolean isFull() {
        return running >= maxRunning;
    }

    /**
     * Runs {@code start} now or when there is room. It may call {@link #flush} or {@link #prefetch} once. If it finds
     * no descriptor, it runs again later.
     *
     * @param onLateFailure gets the exception of a start that has waited
     * @throws DiskException if a start fails that has not waited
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

    /** Calls back when this full queue has room again. */
    public void await(Runnable onRoom) {
        waiting.add(() -> {
            onRoom.run();
            return true;
        });
    }

    /** Starts a flush that has room. */
    public void flush(DiskFile file, FlushDone done) {
        file.flush((generation, end, failure) -> {
            running--;
            done.onFlushed(generation, end, failure);
            startWaiting();
        });
        running++;
    }

    /** Starts a prefetch that has room. */
    public void prefetch(DiskFile file, FileRegion region, DiskDone done) {
        file.prefetch(region, failure -> {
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
