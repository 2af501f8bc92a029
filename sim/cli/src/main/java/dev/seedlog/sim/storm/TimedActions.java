package dev.seedlog.sim.storm;

import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import java.util.PriorityQueue;

/** A queue of actions that are scheduled to run on a shard (event loop) at given times. */
final class TimedActions {

    /** A scheduled action. Actions scheduled for the same time run in the order in which they were added. */
    private record Entry(long atNanos, long number, Runnable what) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private final Clock clock;
    private final Timer timer;
    private long number;

    TimedActions(ShardEnv env) {
        this.clock = env.clock();
        this.timer = env.timers().create("agenda", this::advance);
    }

    /** Runs an action after a delay. */
    void in(long nanos, Runnable what) {
        entries.add(new Entry(clock.nanoTime() + nanos, number++, what));
        timer.startIn(Math.max(0, entries.peek().atNanos - clock.nanoTime()));
    }

    private void advance() {
        while (!entries.isEmpty() && entries.peek().atNanos <= clock.nanoTime()) {
            entries.poll().what.run();
        }
        if (!entries.isEmpty()) {
            timer.startIn(entries.peek().atNanos - clock.nanoTime());
        }
    }

    /** Removes all actions. */
    void clear() {
        entries.clear();
        timer.stop();
    }
}
