package dev.seedlog.sim.oracle;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Scrapes each node's metrics and readiness in turn, including during faults. Neither may throw an exception, and the
 * output must be valid for Prometheus, which discards an entire scrape that has one malformed line.
 */
final class MetricsWatch {

    private static final long INTERVAL_NANOS = Nanos.ofSeconds(13);
    private static final String LABEL = "[a-zA-Z_]\\w*+=\"(?:[^\"\\\\]++|\\\\[n\"\\\\])*+\"";
    private static final Pattern LINE = Pattern.compile("# TYPE [\\w:]++ (?:counter|gauge|summary)"
            + "|[a-zA-Z_][\\w:]*+(?:\\{(?:" + LABEL + ",?)++})? (?:-?[\\d.E-]++|NaN|-?Infinity)");

    private final SimWorld world;
    private final ServerCluster cluster;
    private final Recorder recorder;
    private int scrapes;

    MetricsWatch(SimWorld world, ServerCluster cluster, Recorder recorder) {
        this.world = world;
        this.cluster = cluster;
        this.recorder = recorder;
    }

    void scheduleNextScrape() {
        world.in(INTERVAL_NANOS, () -> {
            ServerNode server = cluster.nodes().get(scrapes++ % cluster.nodes().size());
            if (server.node().running()) {
                server.isReady();
                check(server);
            }
            scheduleNextScrape();
        });
    }

    private void check(ServerNode server) {
        MetricReport report = server.metricReport();
        recorder.reachedIf(RunSituation.CLIENT_METRICS_SCRAPED,
                report.pushed().stream().anyMatch(metrics -> !metrics.isEmpty()));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusText.write(report, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Set<String> series = new LinkedHashSet<>();
        for (String line : text.toString(StandardCharsets.UTF_8).split("\n")) {
            boolean isWellFormed = LINE.matcher(line).matches();
            if (!line.isEmpty() && !(isWellFormed && series.add(line.substring(0, line.lastIndexOf(' '))))) {
                recorder.broken("invalid-scrape", Scope.of(Subject.node(server.node().name())),
                        server.node() + " exported a " + (isWellFormed ? "duplicate" : "malformed") + " line: " + line);
                return;
            }
        }
    }
}
