package dev.seedlog.metric;

import java.util.function.LongSupplier;

/**
 * Counts the messages and bytes on a set of connections, using the metric names of Kafka's {@code Selector}. Those
 * names call every sent message a request and every received message a response, even on a listener, where the opposite
 * is true.
 */
public final class TrafficMeter {

    private final Meter sent;
    private final Meter received;
    private final Meter outgoingBytes;
    private final Meter incomingBytes;
    private final Meter operations;
    private final RecentValues sentBytes;

    /**
     * Starts at zero.
     *
     * @param nanoTime the clock of the shard
     */
    public TrafficMeter(LongSupplier nanoTime) {
        this.sent = new Meter("messages", nanoTime);
        this.received = new Meter("messages", nanoTime);
        this.outgoingBytes = new Meter("bytes", nanoTime);
        this.incomingBytes = new Meter("bytes", nanoTime);
        this.operations = new Meter("operations", nanoTime);
        this.sentBytes = new RecentValues(nanoTime);
    }

    /** A message was handed to the network. */
    public void sent(long sizeBytes) {
        sent.mark();
        sentBytes.add(sizeBytes);
        outgoingBytes.mark(sizeBytes);
        operations.mark();
    }

    /** Bytes were read, which may be a part of a message or several. */
    public void read(int lengthBytes) {
        incomingBytes.mark(lengthBytes);
        operations.mark();
    }

    /** A message was received completely. */
    public void received() {
        received.mark();
    }

    /**
     * Reports the traffic.
     *
     * @param bean any attribute of the bean that gets it
     */
    void report(MetricReport report, MetricName bean) {
        report.rateAndTotal(bean, "request", sent);
        report.rateAndTotal(bean, "response", received);
        report.rateAndTotal(bean, "outgoing-byte", outgoingBytes);
        report.rateAndTotal(bean, "incoming-byte", incomingBytes);
        report.rateAndTotal(bean, "network-io", operations);
        sentBytes.report(report, bean, "request-size");
    }
}
