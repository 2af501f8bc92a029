package dev.seedlog.server.telemetry;

import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.ErrorCode;
import java.util.function.LongSupplier;

/**
 * Telemetry request metrics, using Kafka's metric names. Kafka reports some of these metrics per client instance.
 * Seedlog reports only totals, because instance ids are chosen by clients, which could otherwise create any number of
 * metrics.
 */
final class TelemetryCounts {

    private static final String SERVER = "kafka.server";
    private static final String TYPE = "client-metrics";

    private long pushes;
    private final Meter unknownSubscriptions;
    private long throttled;
    private long invalid;

    TelemetryCounts(LongSupplier nanoTime) {
        this.unknownSubscriptions = new Meter("requests", nanoTime);
    }

    void add(ErrorCode error) {
        switch (error) {
            case NONE -> pushes++;
            case UNKNOWN_SUBSCRIPTION_ID -> unknownSubscriptions.mark();
            case THROTTLING_QUOTA_EXCEEDED -> throttled++;
            default -> invalid++;
        }
    }

    void report(int clients, MetricReport report) {
        gauge(report, "instance-count", clients);
        gauge(report, "plugin-export-count", pushes);
        report.rateAndTotal(MetricName.attribute(SERVER, TYPE, ""), "unknown-subscription-request", "-count",
                unknownSubscriptions);
        gauge(report, "throttle-count", throttled);
        gauge(report, "plugin-error-count", invalid);
    }

    private static void gauge(MetricReport report, String name, long value) {
        report.gauge(MetricName.attribute(SERVER, TYPE, name), value);
    }
}
