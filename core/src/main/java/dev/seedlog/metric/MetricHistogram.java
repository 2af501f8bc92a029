package dev.seedlog.metric;

import java.util.function.LongSupplier;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/**
 * A histogram that reports percentiles over the last one to two minutes, with an error below 1%. Kafka's percentiles
 * likewise reflect only recent values.
 */
public final class MetricHistogram {

    private static final long WINDOW_NANOS = 60_000_000_000L;
    private static final int PRECISION_DIGITS = 2;

    private final double unit;
    private final LongSupplier nanoTime;
    private IntCountsHistogram current = new IntCountsHistogram(PRECISION_DIGITS);
    /** Null until the first window has ended. */
    private @Nullable IntCountsHistogram previous;
    private long windowNanos;
    private long count;
    private double sum;
    private double sumOfSquares;
    private long min = Long.MAX_VALUE;
    private long max;

    /**
     * Starts without values.
     *
     * @param unit a recorded 1 in the unit of the reported values
     * @param nanoTime the clock of the shard
     */
    public MetricHistogram(double unit, LongSupplier nanoTime) {
        this.unit = unit;
        this.nanoTime = nanoTime;
        this.windowNanos = nanoTime.getAsLong();
    }

    /** Counts a value. A negative one counts as 0. */
    public void record(long value) {
        long counted = Math.max(0, value);
        rotate();
        current.recordValue(counted);
        count++;
        sum += counted;
        sumOfSquares += (double) counted * counted;
        min = Math.min(min, counted);
        max = Math.max(max, counted);
    }

    private void rotate() {
        long age = nanoTime.getAsLong() - windowNanos;
        if (age < WINDOW_NANOS) {
            return;
        }
        IntCountsHistogram oldest = previous == null ? new IntCountsHistogram(PRECISION_DIGITS) : previous;
        previous = current;
        current = oldest;
        current.reset();
        if (age >= 2 * WINDOW_NANOS) {
            previous.reset();
        }
        windowNanos += age - age % WINDOW_NANOS;
    }

    MetricValue.Distribution value() {
        rotate();
        IntCountsHistogram recent = new IntCountsHistogram(PRECISION_DIGITS);
        recent.add(current);
        if (previous != null) {
            recent.add(previous);
        }
        return new MetricValue.Distribution(unit, count, sum, sumOfSquares, count == 0 ? 0 : min, max, recent);
    }
}
