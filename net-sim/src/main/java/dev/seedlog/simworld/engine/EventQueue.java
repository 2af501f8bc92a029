package dev.seedlog.simworld.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The simulation's pending events, kept in a binary heap ordered by virtual time and sequence number. About half of all
 * events are scheduled for the current time, and go into a separate queue instead. Any heap events for that same time
 * were scheduled earlier.
 */
public final class EventQueue {

    private static final int INITIAL_CAPACITY = 256;

    private Event[] heap = new Event[INITIAL_CAPACITY];
    /** The times of the events, at the same positions. */
    private long[] times = new long[INITIAL_CAPACITY];
    private int size;
    private final Deque<Event> atOnce = new ArrayDeque<>(INITIAL_CAPACITY);
    private long sequences;
    private long now;
    private long firing;

    private record Event(long time, long sequence, Runnable action) {
    }

    /** The virtual time in nanoseconds. */
    public long now() {
        return now;
    }

    /** The sequence number of the current event. */
    long sequence() {
        return firing;
    }

    /** Schedules an event, at the current time at the earliest. */
    public void at(long time, Runnable action) {
        if (time <= now) {
            atOnce.add(new Event(now, ++sequences, action));
            return;
        }
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
        }
        int hole = size++;
        // A new event has the highest sequence number, so it comes after all others of its time.
        while (hole > 0 && time < times[(hole - 1) >> 1]) {
            move((hole - 1) >> 1, hole);
            hole = (hole - 1) >> 1;
        }
        heap[hole] = new Event(time, ++sequences, action);
        times[hole] = time;
    }

    private void move(int from, int to) {
        heap[to] = heap[from];
        times[to] = times[from];
    }

    private boolean isBefore(int one, int other) {
        return times[one] != times[other] ? times[one] < times[other] : heap[one].sequence < heap[other].sequence;
    }

    /** The time of the next event, or {@link Long#MAX_VALUE}. */
    public long nextTime() {
        if (!atOnce.isEmpty()) {
            return now;
        }
        return size == 0 ? Long.MAX_VALUE : times[0];
    }

    /** Runs the next event, which must exist. */
    public void fireNext() {
        Event next = !atOnce.isEmpty() && (size == 0 || times[0] > now) ? atOnce.poll() : takeFirst();
        now = next.time;
        firing = next.sequence;
        next.action.run();
    }

    private Event takeFirst() {
        Event first = heap[0];
        size--;
        // The last event moves down from the top to its place.
        int hole = 0;
        int child = 1;
        while (child < size) {
            if (child + 1 < size && isBefore(child + 1, child)) {
                child++;
            }
            if (!isBefore(child, size)) {
                break;
            }
            move(child, hole);
            hole = child;
            child = 2 * hole + 1;
        }
        move(size, hole);
        heap[size] = null;
        return first;
    }

    /** Advances the time if no event comes before {@code time}. */
    public void advanceTo(long time) {
        now = Math.max(now, time);
    }
}
