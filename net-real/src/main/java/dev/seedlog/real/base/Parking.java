package dev.seedlog.real.base;

import java.lang.invoke.VarHandle;
import java.nio.channels.Selector;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tracks whether a shard (event loop) is sleeping in its NIO selector, so that only the first message wakes it with a
 * system call.
 *
 * <p>The shard first announces that it will sleep, then checks for work again. A sender first adds the work, then
 * checks whether the shard sleeps. So either the shard finds the work or the sender sees that the shard needs waking.
 */
public final class Parking {

    private final Selector selector;
    private final AtomicBoolean parked = new AtomicBoolean();

    /** The state of the shard that sleeps in this selector. */
    public Parking(Selector selector) {
        this.selector = selector;
    }

    /** The shard is about to sleep. */
    public void park() {
        parked.set(true);
    }

    /** The shard is awake. */
    public void unpark() {
        parked.set(false);
    }

    /** Wakes the shard if it sleeps; from any thread. */
    public void wake() {
        // The message must be visible before the state is read. Otherwise the shard could fall asleep without it.
        VarHandle.fullFence();
        if (parked.get() && parked.compareAndSet(true, false)) {
            selector.wakeup();
        }
    }
}
