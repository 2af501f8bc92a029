package dev.seedlog.real.disk;

import dev.seedlog.real.base.HelperThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The helper threads that flush files and prefetch file data into the page cache. All flushes of a file use the same
 * thread (lane), so they complete in order. Prefetches use separate threads and do not wait for flushes.
 *
 * <p>The threads start on first use. They are never interrupted, because that would close the file.
 */
public final class DiskLanes {

    private final ThreadPoolExecutor[] flushes;
    private final ThreadPoolExecutor[] prefetches;
    private final ThreadPoolExecutor closer;
    private int nextLane;

    /** Creates {@code count} threads of each kind. */
    public DiskLanes(String nodeName, int count) {
        closer = HelperThreads.single(nodeName + "-unlink");
        flushes = new ThreadPoolExecutor[count];
        prefetches = new ThreadPoolExecutor[count];
        for (int i = 0; i < count; i++) {
            flushes[i] = HelperThreads.single(nodeName + "-flush-" + i);
            prefetches[i] = HelperThreads.single(nodeName + "-prefetch-" + i);
        }
    }

    /** The thread number for a new file; from any shard. */
    synchronized int assign() {
        nextLane = (nextLane + 1) % flushes.length;
        return nextLane;
    }

    /** The thread number for a directory. */
    int assign(String directory) {
        return Math.floorMod(directory.hashCode(), flushes.length);
    }

    void flush(int lane, Runnable work) {
        flushes[lane].execute(work);
    }

    void prefetch(int lane, Runnable work) {
        prefetches[lane].execute(work);
    }

    Unlinks unlinks() {
        return new Unlinks(closer);
    }

    /** Waits for the pending tasks, up to the timeout. */
    public void stop(long timeoutMs) {
        List<ThreadPoolExecutor> lanes = new ArrayList<>(List.of(flushes));
        lanes.addAll(List.of(prefetches));
        lanes.add(closer);
        lanes.forEach(ThreadPoolExecutor::shutdown);
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            for (ThreadPoolExecutor lane : lanes) {
                lane.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
