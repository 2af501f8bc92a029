package dev.seedlog.cli;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.monitor.MetricsMBeanServerBuilder;
import dev.seedlog.monitor.MonitorServer;
import dev.seedlog.monitor.MonitoredNode;
import dev.seedlog.monitor.ProcessMetrics;
import dev.seedlog.real.RealNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Exposes a node's metrics through JMX and, if a port is configured, over HTTP. */
final class NodeMonitor {

    private NodeMonitor() {
    }

    /**
     * Starts to show a node.
     *
     * @return the HTTP server, or null without a port
     * @throws IOException if the port cannot be bound
     */
    static @Nullable MonitorServer start(Config config, List<ListenerConfig> listeners, RealNode node)
            throws IOException {
        MonitoredNode monitored = monitored(node);
        MetricsMBeanServerBuilder.show(monitored);
        MetricsMBeanServerBuilder.prepareForAttach();
        // The server listens on seedlog.metrics.host, and only if seedlog.metrics.port is set.
        return config.isSet(BrokerConfigKeys.SEEDLOG_METRICS_PORT)
                ? MonitorServer.start(host(config, listeners), config.getInt(BrokerConfigKeys.SEEDLOG_METRICS_PORT),
                        monitored)
                : null;
    }

    /** By default, a node that only this host can reach does not show its metrics to other hosts either. */
    private static String host(Config config, List<ListenerConfig> listeners) {
        List<String> hosts = listeners.stream().map(listener -> listener.bind().host()).toList();
        boolean isLocal = !hosts.isEmpty() && hosts.stream().allMatch(NodeMonitor::isLoopback);
        return isLocal && !config.isSet(BrokerConfigKeys.SEEDLOG_METRICS_HOST) ? hosts.getFirst()
                : config.getRequiredString(BrokerConfigKeys.SEEDLOG_METRICS_HOST);
    }

    private static boolean isLoopback(String host) {
        try {
            return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    static MonitoredNode monitored(RealNode node) {
        return new MonitoredNode() {
            @Override
            public @Nullable MetricReport report(long timeoutMs) {
                MetricReport report = node.report(timeoutMs);
                if (report != null) {
                    ProcessMetrics.addTo(report, BuildVersion.version(), BuildVersion.commit());
                }
                return report;
            }

            @Override
            public Optional<String> whyNotReady(long timeoutMs) {
                return node.whyNotReady(timeoutMs);
            }

            @Override
            public boolean isAlive(long longestTurnMs) {
                return node.isAlive(longestTurnMs);
            }
        };
    }
}
