package dev.seedlog.server.share;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;

/** Tracks the write rate and write latency of a shard's share coordinators. */
final class StateWriteMetrics {

    private static final double MS_PER_MICRO = 0.001;
    private static final long NANOS_PER_MICRO = 1_000;

    private final Clock clock;
    private final Meter writes;
    private final MetricHistogram times;
    private long requests;
    private long totalNanos;

    StateWriteMetrics(Clock clock) {
        this.clock = clock;
        writes = new Meter("writes", clock::nanoTime);
        times = new MetricHistogram(MS_PER_MICRO, clock::nanoTime);
    }

    long nowNanos() {
        return clock.nanoTime();
    }

    /** A request with writes for so many partitions has its response. */
    void onResponse(int partitions, long beganNanos) {
        long nanos = clock.nanoTime() - beganNanos;
        writes.mark(partitions);
        times.record(nanos / NANOS_PER_MICRO);
        requests++;
        totalNanos += nanos;
    }

    void report(MetricReport report, MetricName bean) {
        report.rateAndTotal(bean, "write", writes);
        report.average(bean.named("write-latency-avg"), (double) totalNanos / Nanos.ofMillis(1), requests);
        report.quantile(bean.named("write-latency-max"), times, 1);
    }
}
