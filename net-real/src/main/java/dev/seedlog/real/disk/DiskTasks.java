package dev.seedlog.real.disk;

import dev.seedlog.real.base.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Runs a shard's flushes and prefetches on helper threads, and delivers the results in the disk phase of the shard's
 * event loop.
 */
public final class DiskTasks {

    private final Inbox inbox;
    private final List<Runnable> staged = new ArrayList<>();

    /**
     * @param inbox the results, for the disk phase
     */
    public DiskTasks(Inbox inbox) {
        this.inbox = inbox;
    }

    /** Schedules work after the end of the turn, so that it never completes within it. */
    void submit(Executor thread, Runnable work) {
        staged.add(() -> thread.execute(work));
    }

    /** Adds the result of a helper thread for the next disk phase. */
    void completed(Runnable callback) {
        inbox.post(callback);
    }

    /** Runs the callbacks of completed operations. */
    public void deliver() {
        inbox.run();
    }

    /** Whether there are completed operations. */
    public boolean hasCompletions() {
        return !inbox.isEmpty();
    }

    /** Starts the flushes and prefetches of this turn. */
    public void release() {
        for (Runnable work : staged) {
            work.run();
        }
        staged.clear();
    }
}
