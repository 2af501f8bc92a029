package dev.seedlog.real;

/**
 * Measures the fraction of time that an event loop is idle, between metrics reports that are at least one second apart.
 */
final class IdleRatio {

    private static final long SHORTEST_NANOS = 1_000_000_000;

    private long sinceNanos;
    private long sleptNanos;
    private double last = 1;

    /** Starts to measure. */
    IdleRatio(long nowNanos) {
        sinceNanos = nowNanos;
    }

    /** The loop has slept. */
    void slept(long nanos) {
        sleptNanos += nanos;
    }

    /** The share from 0 to 1. */
    double report(long nowNanos) {
        long nanos = nowNanos - sinceNanos;
        if (nanos >= SHORTEST_NANOS) {
            last = Math.min(1, (double) sleptNanos / nanos);
            sinceNanos = nowNanos;
            sleptNanos = 0;
        }
        return last;
    }
}
