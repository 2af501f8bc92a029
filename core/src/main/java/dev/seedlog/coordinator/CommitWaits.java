package dev.seedlog.coordinator;

import dev.seedlog.metric.CommitTimes;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.function.LongSupplier;

/** Measures how long coordinator writes wait to be committed, which Kafka reports as event purgatory time. */
final class CommitWaits implements CommitTimes.Listener {

    private static final double MS_PER_MICRO = 1e-3;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final double[] QUANTILES = {0.5, 0.95, 0.99, 0.999, 1};
    private static final String[] QUANTILE_NAMES = {"p50", "p95", "p99", "p999", "max"};

    private final MetricHistogram waits;

    CommitWaits(LongSupplier nanoTime) {
        this.waits = new MetricHistogram(MS_PER_MICRO, nanoTime);
    }

    @Override
    public void onCommitted(int records, long nanos) {
        waits.record(nanos / NANOS_PER_MICRO);
    }

    void report(MetricReport report, String type) {
        for (int i = 0; i < QUANTILES.length; i++) {
            report.quantile(MetricName.attribute("kafka.server", type, "event-purgatory-time-ms-" + QUANTILE_NAMES[i]),
                    waits, QUANTILES[i]);
        }
    }
}
