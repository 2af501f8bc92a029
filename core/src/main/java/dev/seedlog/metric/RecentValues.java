package dev.seedlog.metric;

import java.util.function.LongSupplier;

/** Tracks the average and maximum over the last 30 to 60 seconds, the same period that Kafka's sensors cover. */
public final class RecentValues {

    private static final long WINDOW_NANOS = 30_000_000_000L;

    private final LongSupplier nanoTime;
    private long startNanos;
    private Window current = new Window();
    private Window previous = new Window();

    /**
     * Starts without values.
     *
     * @param nanoTime the clock of the shard
     */
    public RecentValues(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** Adds a value, which is not negative. */
    public void add(double value) {
        rotate();
        current.count++;
        current.total += value;
        current.max = Math.max(current.max, value);
    }

    private void rotate() {
        long ageNanos = nanoTime.getAsLong() - startNanos;
        if (ageNanos < WINDOW_NANOS) {
            return;
        }
        Window oldest = previous;
        previous = current;
        current = oldest;
        current.clear();
        if (ageNanos >= 2 * WINDOW_NANOS) {
            previous.clear();
        }
        startNanos += ageNanos - ageNanos % WINDOW_NANOS;
    }

    /**
     * Reports the attributes {@code name-avg} and {@code name-max}; both are 0 without values.
     *
     * @param bean any attribute of the bean that gets them
     */
    public void report(MetricReport report, MetricName bean, String name) {
        reportAverage(report, bean.named(name + "-avg"));
        report.gauge(bean.named(name + "-max"), Math.max(current.max, previous.max), MetricValue.Merge.MAX);
    }

    /** Reports the average, which is 0 without values. */
    public void reportAverage(MetricReport report, MetricName name) {
        rotate();
        report.average(name, current.total + previous.total, current.count + previous.count);
    }

    /** The statistics of one 30-second window. */
    private static final class Window {
        private long count;
        private double total;
        private double max;

        private void clear() {
            count = 0;
            total = 0;
            max = 0;
        }
    }
}
