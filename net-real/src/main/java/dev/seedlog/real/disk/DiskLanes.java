package dev.seedlog.real.disk;

import dev.seedlog.env.Disk;
import dev.seedlog.real.base.HelperThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The helper threads that flush files and prefetch file data into the page cache. All flushes of a file use the same
 * thread (lane), so they complete in order. Prefetches use separate threads and do not wait for flushes.
 *
 * <p>The threads start on first use. They are never interrupted, because that would close the file.
 */
final class DiskLanes {

    private final ThreadPoolExecutor[] flushes;
    private final ThreadPoolExecutor[] prefetches;
    private final ThreadPoolExecutor closer;
    private int nextLane;

    /** Creates {@code count} threads of each kind. */
    DiskLanes(String nodeName, int count) {
        closer = HelperThreads.single(nodeName + "-unlink");
        flushes = new ThreadPoolExecutor[count];
        prefetches = new ThreadPoolExecutor[count];
        for (int i = 0; i < count; i++) {
            flushes[i] = HelperThreads.single(nodeName + "-flush-" + i);
            prefetches[i] = HelperThreads.single(nodeName + "-prefetch-" + i);
        }
    }

    /** The threads that flush and prefetch one file. */
    record Lane(Executor flushes, Executor prefetches) {
    }

    /** The lane for a new file; from any shard. */
    synchronized Lane assign() {
        nextLane = (nextLane + 1) % flushes.length;
        return new Lane(flushes[nextLane], prefetches[nextLane]);
    }

    /** The flush thread for operations on a path that is not open. */
    Executor flushesOf(String path) {
        return flushes[Math.floorMod(path.hashCode(), flushes.length)];
    }

    Disk.FlushCounts flushCounts() {
        long pending = 0;
        long completed = 0;
        for (ThreadPoolExecutor lane : flushes) {
            pending += lane.getActiveCount() + lane.getQueue().size();
            completed += lane.getCompletedTaskCount();
        }
        return new Disk.FlushCounts(pending, completed);
    }

    Unlinks unlinks() {
        return new Unlinks(closer);
    }

    /** Waits for the pending tasks, up to the deadline. */
    void stop(long deadlineNanos) {
        List<ThreadPoolExecutor> lanes = new ArrayList<>(List.of(flushes));
        lanes.addAll(List.of(prefetches));
        lanes.add(closer);
        lanes.forEach(ThreadPoolExecutor::shutdown);
        try {
            for (ThreadPoolExecutor lane : lanes) {
                lane.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
