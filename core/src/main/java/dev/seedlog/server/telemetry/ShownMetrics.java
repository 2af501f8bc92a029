package dev.seedlog.server.telemetry;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PushedMetric;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the latest metrics pushed by each client. The number and total size of these metrics are capped, because
 * clients control what they push and every scrape returns all of it.
 */
final class ShownMetrics {

    static final int MAX_OF_CLIENT = 2_000;
    static final int MAX_OF_NODE = 50_000;
    static final int MAX_BYTES_OF_NODE = 24 * 1024 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(ShownMetrics.class);

    private final int max;
    private final int maxBytes;
    private final Map<Uuid, Push> newest = new TreeMap<>();
    private int count;
    private long bytes;
    private long leftOut;

    /** The metrics of a push, their size in a scrape and in memory, and the time of the push. */
    private record Push(Map<OtlpReader.Series, PushedMetric> metrics, long sizeBytes, long atNanos) {
        private static final Push NONE = new Push(Collections.emptyMap(), 0, 0);
    }

    /** Starts empty, with this shard's part of the limits. */
    ShownMetrics(int shards) {
        this.max = MAX_OF_NODE / shards;
        this.maxBytes = MAX_BYTES_OF_NODE / shards;
    }

    /**
     * Replaces the metrics of a client.
     *
     * @throws dev.seedlog.wire.WireFormatException if the payload is malformed; the client keeps its metrics then
     */
    void replace(Uuid client, List<String> labels, BufferSlice payload, long nowNanos) {
        Push before = newest.getOrDefault(client, Push.NONE);
        int headroom = Math.min(MAX_OF_CLIENT, max - count + before.metrics().size());
        OtlpReader reader = new OtlpReader(labels, before.metrics(), headroom, maxBytes - bytes + before.sizeBytes());
        Push push = new Push(reader.read(payload), reader.sizeBytes(), nowNanos);
        remove(client);
        if (!push.metrics().isEmpty()) {
            newest.put(client, push);
            count += push.metrics().size();
            bytes += push.sizeBytes();
        }
        leftOut += reader.leftOut();
    }

    /** Removes the metrics of a client. */
    void remove(Uuid client) {
        Push removed = newest.remove(client);
        if (removed != null) {
            count -= removed.metrics().size();
            bytes -= removed.sizeBytes();
        }
    }

    /** Logs how many metrics were not shown since the last call. */
    void logLeftOut() {
        if (leftOut > 0) {
            LOG.warn("Dropped {} client metrics in the last minute: a node exposes at most {} in total, {} per client,"
                    + " and {} bytes", leftOut, MAX_OF_NODE, MAX_OF_CLIENT, MAX_BYTES_OF_NODE);
            leftOut = 0;
        }
    }

    /** Reports all metrics. */
    void report(MetricReport report) {
        newest.forEach((client, push) -> report.addPushed(client, push.atNanos(), push.metrics().values()));
    }
}
