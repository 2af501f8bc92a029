package dev.seedlog.env;

import java.util.Arrays;
import org.agrona.collections.ArrayUtil;

/**
 * The timers of a shard, in a binary heap ordered by deadline, then by the order in which they were started. Both the
 * real and the simulated event loop use it.
 */
public final class TimerQueue implements Timers {

    private static final int INITIAL_CAPACITY = 16;

    private final Clock clock;
    private Entry[] heap = new Entry[INITIAL_CAPACITY];
    private int size;
    private long armings;

    /** An empty queue. */
    public TimerQueue(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Timer create(String name, Runnable onExpiry) {
        return new Entry(name, onExpiry);
    }

    /** The next deadline on the clock; {@link Long#MAX_VALUE} without a running timer. */
    public long nextDeadlineNanos() {
        return size == 0 ? Long.MAX_VALUE : heap[0].deadlineNanos;
    }

    /**
     * Runs the expired timers. A timer that is started with no delay during this call waits for the next iteration, so
     * that it cannot block the event loop.
     *
     * @return the number of timers that ran
     */
    public int expire() {
        long now = clock.nanoTime();
        int ran = 0;
        // Timers that are started now come after all others that are due: their deadline is not earlier.
        while (size > 0 && heap[0].deadlineNanos <= now && heap[0].armedAtNanos != now) {
            Entry expired = heap[0];
            remove(expired);
            ran++;
            expired.onExpiry.run();
        }
        return ran;
    }

    private void insert(Entry entry) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, size * 2);
        }
        entry.position = size;
        heap[size++] = entry;
        siftUp(entry);
    }

    private void remove(Entry entry) {
        Entry last = heap[--size];
        heap[size] = null;
        int hole = entry.position;
        entry.position = ArrayUtil.UNKNOWN_INDEX;
        if (last != entry) {
            last.position = hole;
            heap[hole] = last;
            siftUp(last);
            siftDown(last);
        }
    }

    private void siftUp(Entry entry) {
        int at = entry.position;
        while (at > 0 && entry.isBefore(heap[(at - 1) / 2])) {
            int parent = (at - 1) / 2;
            place(heap[parent], at);
            at = parent;
        }
        place(entry, at);
    }

    private void siftDown(Entry entry) {
        int at = entry.position;
        while (true) {
            int child = 2 * at + 1;
            if (child >= size) {
                break;
            }
            if (child + 1 < size && heap[child + 1].isBefore(heap[child])) {
                child++;
            }
            if (!heap[child].isBefore(entry)) {
                break;
            }
            place(heap[child], at);
            at = child;
        }
        place(entry, at);
    }

    private void place(Entry entry, int at) {
        heap[at] = entry;
        entry.position = at;
    }

    /** A timer and its position in the heap. */
    private final class Entry implements Timer {
        private final String name;
        private final Runnable onExpiry;
        private long deadlineNanos;
        private long armedAtNanos;
        private long arming;
        private int position = ArrayUtil.UNKNOWN_INDEX;

        private Entry(String name, Runnable onExpiry) {
            this.name = name;
            this.onExpiry = onExpiry;
        }

        @Override
        public void startIn(long delayNanos) {
            stop();
            long now = clock.nanoTime();
            long deadline = now + Math.max(0, delayNanos);
            deadlineNanos = deadline < now ? Long.MAX_VALUE : deadline;
            armedAtNanos = now;
            arming = ++armings;
            insert(this);
        }

        @Override
        public void stop() {
            if (armed()) {
                remove(this);
            }
        }

        @Override
        public boolean armed() {
            return position != ArrayUtil.UNKNOWN_INDEX;
        }

        private boolean isBefore(Entry other) {
            return deadlineNanos != other.deadlineNanos ? deadlineNanos < other.deadlineNanos : arming < other.arming;
        }

        @Override
        public String toString() {
            return name + (armed() ? " at " + deadlineNanos : " at rest");
        }
    }
}
