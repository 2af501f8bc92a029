package dev.seedlog.replica.throttle;

import dev.seedlog.env.Clock;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentRate;

/**
 * A token bucket that limits a byte rate. A fetch may overdraw the bucket, because its size is not known in advance;
 * the resulting debt is repaid as the bucket refills. Unused tokens accumulate up to a limit.
 */
public final class ByteBudget {

    /** The rate that disables the limit. */
    public static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long RATE_WINDOW_NANOS = 10_000_000_000L;
    private static final double SHORTEST_WAIT_SECONDS = 0.001;
    private static final double LONGEST_WAIT_SECONDS = 60;

    private final Clock clock;
    private final double firstSeconds;
    private final double savedSeconds;
    private final RecentRate taken;
    private double bytesPerSecond = UNLIMITED;
    /** The bytes used in excess of the quota (the debt); negative if unused quota has accumulated. */
    private double owedBytes;
    private long settledNanos;

    /**
     * Creates a budget without a limit.
     *
     * @param firstSeconds the initial budget when a limit is set, in seconds at the limit's rate
     * @param savedSeconds the largest saved budget, in seconds at the limit's rate
     */
    public ByteBudget(Clock clock, double firstSeconds, double savedSeconds) {
        this.clock = clock;
        this.firstSeconds = firstSeconds;
        this.savedSeconds = savedSeconds;
        this.taken = new RecentRate(RATE_WINDOW_NANOS, clock.nanoTime());
    }

    /** Sets the rate. Existing debt carries over unless the limit is removed. */
    public void limit(double newBytesPerSecond) {
        payOff();
        boolean begins = !isLimited();
        bytesPerSecond = newBytesPerSecond;
        if (!isLimited()) {
            owedBytes = 0;
        } else if (begins) {
            owedBytes = -bytesPerSecond * firstSeconds;
        }
    }

    private void payOff() {
        long now = clock.nanoTime();
        if (isLimited()) {
            double paid = bytesPerSecond * (now - settledNanos) / NANOS_PER_SECOND;
            owedBytes = Math.max(owedBytes - paid, -bytesPerSecond * savedSeconds);
        }
        settledNanos = now;
    }

    boolean isLimited() {
        return bytesPerSecond != UNLIMITED;
    }

    public void take(long sizeBytes) {
        payOff();
        taken.add(clock.nanoTime(), sizeBytes);
        owedBytes += sizeBytes;
    }

    /**
     * Records bytes that cannot be throttled, such as in-sync replica traffic. The resulting debt is capped, so that
     * throttled replicas are not blocked long after that traffic ends.
     */
    void takeAnyway(long sizeBytes) {
        payOff();
        taken.add(clock.nanoTime(), sizeBytes);
        owedBytes = Math.max(owedBytes, Math.min(owedBytes + sizeBytes, bytesPerSecond * savedSeconds));
    }

    /**
     * Reports the measured byte rate, even if no limit is set.
     *
     * @param type the type of Kafka's bean, such as {@code LeaderReplication}
     */
    public void report(MetricReport report, String type) {
        report.gauge(MetricName.attribute("kafka.server", type, "byte-rate"), taken.perSecond(clock.nanoTime()),
                MetricValue.Merge.SUM);
    }

    /** Whether more bytes have been used than the quota allows. */
    public boolean isExceeded() {
        if (!isLimited()) {
            return false;
        }
        payOff();
        return owedBytes > 0;
    }

    /** The time until usage is back within the quota. */
    public long waitNanos() {
        double seconds = Math.min(owedBytes / bytesPerSecond, LONGEST_WAIT_SECONDS);
        return (long) (Math.max(seconds, SHORTEST_WAIT_SECONDS) * NANOS_PER_SECOND);
    }
}
