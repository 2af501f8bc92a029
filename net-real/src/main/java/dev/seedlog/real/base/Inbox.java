package dev.seedlog.real.base;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Queues callbacks from helper threads until the shard runs them in the appropriate phase of its event loop. */
public final class Inbox {

    private final ConcurrentLinkedQueue<Runnable> posted = new ConcurrentLinkedQueue<>();
    private final List<Runnable> running = new ArrayList<>();
    private final Parking owner;

    /**
     * @param owner wakes the shard
     */
    public Inbox(Parking owner) {
        this.owner = owner;
    }

    /** Adds a callback; from any thread. */
    public void post(Runnable completion) {
        posted.add(completion);
        owner.wake();
    }

    /** Whether no callback waits. */
    public boolean isEmpty() {
        return posted.isEmpty();
    }

    /** Runs the callbacks that were added before this call, in order. */
    public void run() {
        for (Runnable next = posted.poll(); next != null; next = posted.poll()) {
            running.add(next);
        }
        for (Runnable completion : running) {
            completion.run();
        }
        running.clear();
    }
}
