package dev.seedlog.forwarding;

import dev.seedlog.metric.ConnectionMeter;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.function.LongSupplier;

/** Request latency and connection metrics for one kind of controller channel, such as heartbeats or forwarding. */
final class ChannelMetrics {

    private static final String SERVER = "kafka.server";
    private static final String FORWARDING = "ForwardingManager";
    private static final double MS_PER_MICRO = 1e-3;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final double[] QUANTILES = {0.99, 0.999};
    private static final String[] QUANTILE_NAMES = {".p99", ".p999"};

    private final ConnectionMeter connections;
    private final MetricHistogram queueTimes;
    private final MetricHistogram remoteTimes;

    ChannelMetrics(LongSupplier nanoTime) {
        this.connections = new ConnectionMeter(nanoTime);
        this.queueTimes = new MetricHistogram(MS_PER_MICRO, nanoTime);
        this.remoteTimes = new MetricHistogram(MS_PER_MICRO, nanoTime);
    }

    ConnectionMeter connections() {
        return connections;
    }

    /**
     * The controller has responded to a request.
     *
     * @param queueNanos the time until it was sent for the last time
     * @param remoteNanos the time from then on
     */
    void responded(long queueNanos, long remoteNanos) {
        queueTimes.record(queueNanos / NANOS_PER_MICRO);
        remoteTimes.record(remoteNanos / NANOS_PER_MICRO);
    }

    /** A request has timed out before it could be sent. */
    void expired(long queueNanos) {
        queueTimes.record(queueNanos / NANOS_PER_MICRO);
    }

    /**
     * Reports the connections.
     *
     * @param type the type of Kafka's bean, such as {@code heartbeat-metrics}
     */
    void reportConnections(MetricReport report, String type, int nodeId) {
        connections.report(report, MetricName.attribute(SERVER, type, "", "BrokerId", String.valueOf(nodeId)));
    }

    /**
     * Reports the requests as those of clients.
     *
     * @param outstanding the number of requests without a response
     */
    void reportRequests(MetricReport report, int outstanding) {
        report.gauge(MetricName.attribute(SERVER, FORWARDING, "QueueLength"), outstanding);
        for (int i = 0; i < QUANTILES.length; i++) {
            report.quantile(MetricName.attribute(SERVER, FORWARDING, "QueueTimeMs" + QUANTILE_NAMES[i]), queueTimes,
                    QUANTILES[i]);
            report.quantile(MetricName.attribute(SERVER, FORWARDING, "RemoteTimeMs" + QUANTILE_NAMES[i]), remoteTimes,
                    QUANTILES[i]);
        }
    }
}
