package dev.seedlog.env;

/**
 * A node's monotonic clock and wall clock. Both are read once at the start of each event loop iteration and stay
 * constant during that iteration.
 */
public interface Clock {

    /** The {@link #expiryMillis} of a node that is waiting for the other nodes' clocks. No timestamp is older. */
    long NOTHING_EXPIRES = 0;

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
     * The time to store with anything that expires later, in milliseconds since 1970 UTC. On a node whose wall clock
     * disagrees with the other nodes, this is the median of the nodes' clocks instead of {@link #epochMillis}.
     */
    default long clusterMillis() {
        return epochMillis();
    }

    /**
     * The time against which timestamps are compared before anything is deleted, in milliseconds since 1970 UTC. On a
     * node, it lags behind {@link #clusterMillis} after a large forward jump, and is {@link #NOTHING_EXPIRES} for a
     * short time after the start. Never store this time.
     */
    default long expiryMillis() {
        return epochMillis();
    }

    /** Whether {@link #expiryMillis} is a real time. A decision that is made only once should wait for that. */
    default boolean isExpiryTimeKnown() {
        return expiryMillis() != NOTHING_EXPIRES;
    }

    /** The total size of the recent forward jumps of this node's wall clock that expiration ignores; normally 0. */
    default long ignoredJumpMs() {
        return 0;
    }
}
