package dev.seedlog.metric;

import java.util.function.LongSupplier;

/**
 * Counts events and tracks their rate over the last 1, 5 and 15 minutes. As in Kafka, the rates are exponentially
 * weighted moving averages that are updated every 5 seconds.
 */
public final class Meter {

    private static final long TICK_NANOS = 5_000_000_000L;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double TICK_SECONDS = TICK_NANOS / NANOS_PER_SECOND;
    private static final double ONE_MINUTE = decay(60);
    private static final double FIVE_MINUTES = decay(300);
    private static final double FIFTEEN_MINUTES = decay(900);

    private final String event;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private long count;
    private long countAtTick;
    private long nextTickNanos;
    private boolean hasRates;
    private double oneMinute;
    private double fiveMinutes;
    private double fifteenMinutes;

    /**
     * Starts at zero.
     *
     * @param event what is counted, in the plural
     * @param nanoTime the clock of the shard
     */
    public Meter(String event, LongSupplier nanoTime) {
        this.event = event;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.nextTickNanos = startNanos + TICK_NANOS;
    }

    /** The part of a rate that is left after a tick. */
    private static double decay(int seconds) {
        return StrictMath.exp(-TICK_SECONDS / seconds);
    }

    /** Counts one event. */
    public void mark() {
        mark(1);
    }

    /** Counts events. */
    public void mark(long events) {
        long now = nanoTime.getAsLong();
        if (now - nextTickNanos >= 0) {
            tick(now);
        }
        count += events;
    }

    /** The number of events. */
    public long count() {
        return count;
    }

    /** The events per second over the last minute. */
    public double perSecond() {
        return value().oneMinute();
    }

    private void tick(long now) {
        long idleTicks = (now - nextTickNanos) / TICK_NANOS;
        double rate = (count - countAtTick) / TICK_SECONDS;
        oneMinute = next(oneMinute, rate, ONE_MINUTE, idleTicks);
        fiveMinutes = next(fiveMinutes, rate, FIVE_MINUTES, idleTicks);
        fifteenMinutes = next(fifteenMinutes, rate, FIFTEEN_MINUTES, idleTicks);
        hasRates = true;
        countAtTick = count;
        nextTickNanos += (idleTicks + 1) * TICK_NANOS;
    }

    /** A rate after one tick with events and others without. */
    private double next(double before, double rate, double decay, long idleTicks) {
        double after = hasRates ? rate + (before - rate) * decay : rate;
        return idleTicks == 0 ? after : after * StrictMath.pow(decay, idleTicks);
    }

    MetricValue.Rate value() {
        long now = nanoTime.getAsLong();
        if (now - nextTickNanos >= 0) {
            tick(now);
        }
        double seconds = (now - startNanos) / NANOS_PER_SECOND;
        return new MetricValue.Rate(event, count, seconds <= 0 ? 0 : count / seconds, oneMinute, fiveMinutes,
                fifteenMinutes);
    }
}
