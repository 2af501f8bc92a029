package dev.seedlog.real.disk;

import dev.seedlog.env.Disk;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Gives each isolated directory its own {@link DiskLanes}, so that a slow device cannot occupy the threads of another
 * device. Thread-safe.
 */
public final class DiskQueues {
    private final String nodeName;
    private final int threads;
    private final DiskLanes others;
    /** Sorted so that a nested directory precedes its parent. */
    private final Map<String, DiskLanes> isolated = new ConcurrentSkipListMap<>(Comparator.<String>reverseOrder());

    /** @param threads the maximum number of flush threads, and of prefetch threads, for each directory */
    public DiskQueues(String nodeName, int threads) {
        this.nodeName = nodeName;
        this.threads = threads;
        this.others = new DiskLanes(nodeName, threads);
    }

    void isolate(String directory) {
        isolated.putIfAbsent(directory, new DiskLanes(nodeName + "-dir" + isolated.size(), threads));
    }

    DiskLanes of(String path) {
        for (Map.Entry<String, DiskLanes> entry : isolated.entrySet()) {
            if (Disk.isWithin(path, entry.getKey())) {
                return entry.getValue();
            }
        }
        return others;
    }

    /** Waits for the pending tasks, up to the timeout. */
    public void stop(long timeoutMs) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        others.stop(deadlineNanos);
        isolated.values().forEach(lanes -> lanes.stop(deadlineNanos));
    }
}
