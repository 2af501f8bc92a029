package dev.seedlog.env;

/**
 * Creates a shard's timers. Timers that expire in the same event loop iteration run in deadline order; timers with
 * equal deadlines run in the order in which they were started.
 */
public interface Timers {

    /**
     * Creates a stopped timer.
     *
     * @param name the name in traces
     * @param onExpiry called in the timer phase of the event loop when the timer expires
     */
    Timer create(String name, Runnable onExpiry);
}
