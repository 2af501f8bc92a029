package dev.seedlog.metric;

/**
 * Tracks a per-second rate over the last one to two time windows. As in Kafka, a newly created rate is computed as if
 * it had been zero for one full window beforehand.
 */
public final class RecentRate {

    private static final double NANOS_PER_SECOND = 1e9;

    private final long windowNanos;
    private long startNanos;
    private double current;
    private double previous;

    /** Starts at zero. */
    public RecentRate(long windowNanos, long nowNanos) {
        this.windowNanos = windowNanos;
        this.startNanos = nowNanos;
    }

    /** Adds an amount. */
    public void add(long nowNanos, double amount) {
        rotate(nowNanos);
        current += amount;
    }

    /** The amount per second. */
    public double perSecond(long nowNanos) {
        rotate(nowNanos);
        return (previous + current) * NANOS_PER_SECOND / (windowNanos + nowNanos - startNanos);
    }

    private void rotate(long nowNanos) {
        long windows = (nowNanos - startNanos) / windowNanos;
        if (windows > 0) {
            previous = windows == 1 ? current : 0;
            current = 0;
            startNanos += windows * windowNanos;
        }
    }
}
