package dev.seedlog.simworld;

import java.util.ArrayDeque;
import java.util.Deque;

/** Queues one kind of input for a simulated shard until the shard's next event loop iteration. */
final class InputQueue {

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Runnable wake;

    /** An empty queue. {@code wake} schedules the next turn. */
    InputQueue(Runnable wake) {
        this.wake = wake;
    }

    void add(Runnable input) {
        waiting.add(input);
        wake.run();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int size() {
        return waiting.size();
    }

    /** Processes the present input. Input that arrives meanwhile waits for the next turn. */
    void process() {
        for (int left = waiting.size(); left > 0; left--) {
            waiting.poll().run();
        }
    }
}
