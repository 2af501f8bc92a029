package dev.seedlog.coordinator;

import dev.seedlog.base.Nanos;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;

/** Collects metrics for a shard's coordinators: how many are in each state, and how long they took to load. */
final class CoordinatorCounts {

    private long loading;
    private long active;
    private long failed;
    private long longestNanos;
    private long totalNanos;

    void addLoading() {
        loading++;
    }

    void addFailed() {
        failed++;
    }

    void addActive(long loadNanos) {
        active++;
        longestNanos = Math.max(longestNanos, loadNanos);
        totalNanos += loadNanos;
    }

    void report(MetricReport report, String type) {
        report.gauge(name(type, "num-partitions").with("state", "loading"), loading);
        report.gauge(name(type, "num-partitions").with("state", "active"), active);
        report.gauge(name(type, "num-partitions").with("state", "failed"), failed);
        report.gauge(name(type, "partition-load-time-max"), Nanos.toMillis(longestNanos), MetricValue.Merge.MAX);
        report.average(name(type, "partition-load-time-avg"), Nanos.toMillis(totalNanos), active);
    }

    private static MetricName name(String type, String attribute) {
        return MetricName.attribute("kafka.server", type, attribute);
    }
}
