package dev.seedlog.server.metrics;

import dev.seedlog.metric.ConnectionMeter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentValues;
import java.util.function.LongSupplier;

/** Connection metrics for one listener on a shard. */
public final class ListenerMetrics {

    private static final double NANOS_PER_MS = 1e6;

    private final ConnectionMeter connections;
    private final AuthenticationMetrics authentications;
    private final RecentValues delaysMs;
    private final RecentValues rejectedDelaysMs;
    private long expired;

    ListenerMetrics(LongSupplier nanoTime) {
        this.connections = new ConnectionMeter(nanoTime);
        this.authentications = new AuthenticationMetrics(nanoTime);
        this.delaysMs = new RecentValues(nanoTime);
        this.rejectedDelaysMs = new RecentValues(nanoTime);
    }

    /** The number of connections, and their traffic. */
    public ConnectionMeter connections() {
        return connections;
    }

    /** The authentication metrics. */
    public AuthenticationMetrics authentications() {
        return authentications;
    }

    /** A connection above a rate was accepted later, or closed after a while (KIP-612). */
    public void throttled(long nanos, boolean isAccepted) {
        if (nanos >= NANOS_PER_MS) {
            (isAccepted ? delaysMs : rejectedDelaysMs).add(nanos / NANOS_PER_MS);
        }
    }

    /** A connection was closed, because its client did not re-authenticate in time (KIP-368). */
    public void expired() {
        expired++;
    }

    long expiredCount() {
        return expired;
    }

    /** Reports what a listener has on each shard. */
    void reportShard(MetricReport report, MetricName bean) {
        connections.report(report, bean);
        authentications.report(report, bean);
        report.gauge(bean.named("expired-connections-killed-count"), expired);
    }

    /** Reports what a listener has on all shards together. */
    void reportListener(MetricReport report, MetricName bean) {
        report.gauge(bean.named("connection-accept-rate"), connections.createdPerSecond(), MetricValue.Merge.SUM);
        delaysMs.reportAverage(report, bean.named("connection-accept-throttle-time"));
        rejectedDelaysMs.reportAverage(report, bean.named("ip-connection-accept-throttle-time"));
    }
}
