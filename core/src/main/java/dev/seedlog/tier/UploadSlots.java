package dev.seedlog.tier;

import java.util.LinkedHashSet;
import java.util.Set;

/** Limits the uploads of a shard, each of which has a part in memory. Partitions get a slot in turn. */
final class UploadSlots {
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private final int count;
    private int used;

    UploadSlots(int count) {
        this.count = count;
    }

    /** Takes a slot. If none is free, {@code retry} is called when one is, unless it is {@link #cancel}ed. */
    boolean tryAcquire(Runnable retry) {
        if (used == count) {
            waiting.add(retry);
            return false;
        }
        used++;
        return true;
    }

    void cancel(Runnable retry) {
        waiting.remove(retry);
    }

    void release() {
        used--;
        while (used < count && !waiting.isEmpty()) {
            Runnable first = waiting.iterator().next();
            waiting.remove(first);
            first.run();
        }
    }
}
