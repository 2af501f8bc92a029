package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.monitor.MonitorServer;
import dev.seedlog.monitor.ProcessMetrics;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeMonitorTest {

    private static final MetricName COUNT = MetricName.of("test", "Shards", "Count");

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);
    private volatile boolean cannotReport;
    private final RealNode node = RealNode.start(RealNodeOptions.named("monitored").withShards(2),
            (env, control) -> new Program(env.shards().self(), control), new IgnoredEvents());

    @AfterEach
    void end() {
        release.countDown();
        node.close();
    }

    private static Config config(String... settings) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return Config.of(entries);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the loopback address 127.0.0.2")
    void thereIsAServerIfAPortIsSet() throws IOException {
        assertNull(NodeMonitor.start(config(), List.of(), node));
        try (MonitorServer server = NodeMonitor.start(
                config("seedlog.metrics.port", "0", "seedlog.metrics.host", "127.0.0.1"), List.of(), node)) {
            new Socket(InetAddress.getByName("127.0.0.1"), server.port()).close();
            assertThrows(ConnectException.class,
                    () -> new Socket(InetAddress.getByName("127.0.0.2"), server.port()).close());
        }
    }

    @ParameterizedTest
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the loopback address 127.0.0.2")
    @CsvSource({"127.0.0.1, , false", "'', , true", "127.0.0.1, '', true"})
    void aNodeOnLoopbackShowsItsMetricsOnlyThere(String listenerHost, String metricsHost, boolean isOpen)
            throws IOException {
        Config config = metricsHost == null ? config("seedlog.metrics.port", "0")
                : config("seedlog.metrics.port", "0", "seedlog.metrics.host", metricsHost);
        List<ListenerConfig> listeners = Stream.of("127.0.0.1", listenerHost).map(
                host -> new ListenerConfig("A", new HostPort(host, 0), null, SecurityProtocol.PLAINTEXT, false))
                .toList();
        try (MonitorServer server = NodeMonitor.start(config, listeners, node)) {
            Executable connect = () -> new Socket(InetAddress.getByName("127.0.0.2"), server.port()).close();
            if (isOpen) {
                assertDoesNotThrow(connect);
            } else {
                assertThrows(ConnectException.class, connect);
            }
        }
    }

    @Test
    void theReportsOfAllShardsAreAddedUp() {
        release.countDown();
        MetricReport report = node.report(60_000);
        assertEquals(new MetricValue.Gauge(2L, MetricValue.Merge.SUM, 1), report.values().get(COUNT));
        MetricName name = MetricName.of("kafka.network", "SocketServer", "NetworkProcessorAvgIdlePercent");
        double idle = valueOf(report, name);
        assertTrue(idle >= 0 && idle <= 1, "idle " + idle);
        ProcessMetrics.addTo(report, "1.0", "0123abc");
        name = MetricName.of("kafka.network", "Processor", "IdlePercent", "networkProcessor", "0");
        assertEquals(valueOf(report, name),
                valueOf(report, MetricName.attribute("kafka.server", "raft-metrics", "poll-idle-ratio-avg")));
    }

    private static double valueOf(MetricReport report, MetricName name) {
        return ((MetricValue.Gauge) report.values().get(name)).value().doubleValue();
    }

    @Test
    void aFailedReportDoesNotStopTheShard() {
        release.countDown();
        cannotReport = true;
        assertNull(node.report(60_000).values().get(COUNT));
        assertEquals(Optional.empty(), node.whyNotReady(60_000));
        cannotReport = false;
        assertEquals(new MetricValue.Gauge(2L, MetricValue.Merge.SUM, 1), node.report(60_000).values().get(COUNT));
    }

    @Test
    void aShardInALongTurnIsLeftOutAndNotAlive() throws InterruptedException {
        started.await();
        assertFalse(node.isAlive(0));
        assertTrue(node.isAlive(3_600_000));
        assertEquals(Optional.of("the control loop did not respond within 1 ms"), node.whyNotReady(1));
    }

    /** The first shard begins with a turn that lasts until the test ends it. */
    private final class Program implements ShardProgram {
        private final int shard;
        private final NodeControl control;

        private Program(int shard, NodeControl control) {
            this.shard = shard;
            this.control = control;
        }

        @Override
        public void start() {
            if (shard == 0) {
                started.countDown();
                try {
                    release.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void report(MetricReport report) {
            if (cannotReport) {
                throw new IllegalStateException("as the test wants it");
            }
            report.gauge(COUNT, 1);
        }

        @Override
        public Optional<String> whyNotReady() {
            return shard == 0 ? Optional.empty() : Optional.of("only the first shard knows");
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            // There is none.
        }

        @Override
        public void endTurn() {
            // There is nothing to write.
        }

        @Override
        public void stop() {
            control.stopped();
        }
    }

    /** Ignores the events of the node. */
    private static final class IgnoredEvents implements NodeListener {
        @Override
        public void ready(HostPort bootstrap) {
            // It has no listeners.
        }

        @Override
        public void fatal(int exitStatus, String why) {
            // The test fails then.
        }

        @Override
        public void stopped() {
            // As expected.
        }
    }
}
