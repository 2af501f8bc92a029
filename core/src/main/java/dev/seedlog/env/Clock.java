package dev.seedlog.env;

/**
 * A node's monotonic clock and wall clock. Both are read once at the start of each event loop iteration and stay
 * constant during that iteration.
 */
public interface Clock {

    /** Monotonic time in nanoseconds since an arbitrary start, for all deadlines. */
    long nanoTime();

    /**
     * Monotonic time in nanoseconds that also advances within an event loop iteration, for measuring how long the shard
     * works on something. Correctness must never depend on the result. In simulation, it advances with each call.
     */
    default long workNanos() {
        return nanoTime();
    }

    /** Wall-clock time in milliseconds since 1970 UTC. It can jump in both directions, and differs between nodes. */
    long epochMillis();
}
