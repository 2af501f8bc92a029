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

    /**
     * The time against which timestamps are compared before anything is deleted, in milliseconds since 1970 UTC. On a
     * node, it lags behind {@link #epochMillis} after a large forward jump of the wall clock.
     */
    default long expiryMillis() {
        return epochMillis();
    }
}
