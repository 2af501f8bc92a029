package dev.seedlog.metric;

import java.util.function.LongSupplier;

/** Tracks connection counts and traffic, either for one listener or for outgoing connections to other nodes. */
public final class ConnectionMeter {

    private final Meter created;
    private final Meter closed;
    private final TrafficMeter traffic;

    /**
     * Starts without connections.
     *
     * @param nanoTime the clock of the shard
     */
    public ConnectionMeter(LongSupplier nanoTime) {
        this.created = new Meter("connections", nanoTime);
        this.closed = new Meter("connections", nanoTime);
        this.traffic = new TrafficMeter(nanoTime);
    }

    public void created() {
        created.mark();
    }

    public void closed() {
        closed.mark();
    }

    /** The traffic of all connections. */
    public TrafficMeter traffic() {
        return traffic;
    }

    /** The connections that were created per second over the last minute. */
    public double createdPerSecond() {
        return created.perSecond();
    }

    /**
     * Reports the connections with the names of Kafka's selectors.
     *
     * @param bean any attribute of the bean that gets them
     */
    public void report(MetricReport report, MetricName bean) {
        report.gauge(bean.named("connection-count"), created.count() - closed.count());
        report.rateAndTotal(bean, "connection-creation", created);
        report.rateAndTotal(bean, "connection-close", closed);
        traffic.report(report, bean);
    }
}
