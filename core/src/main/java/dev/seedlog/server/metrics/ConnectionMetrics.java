package dev.seedlog.server.metrics;

import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.request.RequestOrigin;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Client connection metrics for a shard, by listener ({@code kafka.server:type=socket-server-metrics}). */
public final class ConnectionMetrics {

    private static final String TYPE = "socket-server-metrics";
    /** The limit of reported names and versions of clients, as in Kafka. */
    private static final int MAX_SOFTWARE = 100;
    private static final int LONGEST_SOFTWARE = 100;

    private final String shard;
    private final LongSupplier nanoTime;
    private final Map<String, ListenerMetrics> byListener = new TreeMap<>();

    /**
     * Starts without connections.
     *
     * @param nanoTime the clock of the shard
     */
    public ConnectionMetrics(int shard, LongSupplier nanoTime) {
        this.shard = String.valueOf(shard);
        this.nanoTime = nanoTime;
    }

    /** The metrics of a listener. */
    public ListenerMetrics of(String listener) {
        return byListener.computeIfAbsent(listener, unseen -> new ListenerMetrics(nanoTime));
    }

    /** Reports the connections. */
    public void report(MetricReport report) {
        long expired = 0;
        double accepted = 0;
        for (Map.Entry<String, ListenerMetrics> entry : byListener.entrySet()) {
            MetricName listener = MetricName.attribute("kafka.server", TYPE, "", "listener", entry.getKey());
            entry.getValue().reportShard(report, listener.with("networkProcessor", shard));
            entry.getValue().reportListener(report, listener);
            expired += entry.getValue().expiredCount();
            accepted += entry.getValue().connections().createdPerSecond();
        }
        report.gauge(MetricName.of("kafka.network", "SocketServer", "ExpiredConnectionsKilledCount"), expired);
        report.gauge(MetricName.attribute("kafka.server", TYPE, "broker-connection-accept-rate"), accepted,
                MetricValue.Merge.SUM);
    }

    /**
     * Reports how many connections each client library has (KIP-511). Clients choose these names, so only some are
     * reported, and long ones as unknown.
     */
    public void reportSoftware(MetricReport report, Collection<? extends RequestOrigin> connections) {
        Map<ClientLibrary, Integer> counts = new LinkedHashMap<>();
        for (RequestOrigin connection : connections) {
            ClientLibrary library = new ClientLibrary(connection.listenerName(), connection.software());
            if (counts.size() < MAX_SOFTWARE || counts.containsKey(library)) {
                counts.merge(library, 1, Integer::sum);
            }
        }
        MetricName bean = MetricName.attribute("kafka.server", TYPE, "connections");
        counts.forEach((library, count) -> report.gauge(bean
                .with("clientSoftwareName", shown(library.software.name()))
                .with("clientSoftwareVersion", shown(library.software.version()))
                .with("listener", library.listener).with("networkProcessor", shard), count));
    }

    private static String shown(String text) {
        return text.length() > LONGEST_SOFTWARE ? RequestOrigin.Software.UNKNOWN.name() : text;
    }

    /** The key for counting connections by listener and client software. */
    private record ClientLibrary(String listener, RequestOrigin.Software software) {
    }
}
