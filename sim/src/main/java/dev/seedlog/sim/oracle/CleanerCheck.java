package dev.seedlog.sim.oracle;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;

/**
 * Checks that no log cleaner is stuck after the faults have ended. The other checks would miss a compaction that
 * never ends, because the log still has all required records.
 */
record CleanerCheck(SimWorld world, Recorder recorder) {

    private static final MetricName SINCE_LAST_RUN =
            MetricName.of("kafka.log", "LogCleanerManager", "time-since-last-run-ms");
    private static final long GRACE_MS = 1_000;
    private static final int MAX_WAIT_SECONDS = 30;

    void check(ServerNode server) {
        long backoffMs = Long.parseLong(server.setting("log.cleaner.backoff.ms", "15000"));
        for (int seconds = 0; sinceLastRunMs(server) > backoffMs + GRACE_MS; seconds++) {
            if (seconds == MAX_WAIT_SECONDS) {
                recorder.broken(ClusterOracle.NO_PROGRESS, Scope.of(Subject.node(server.node().name())),
                        "a log cleaner on " + server.node() + " has been stuck for " + sinceLastRunMs(server) + " ms");
                return;
            }
            world.runFor(Nanos.ofSeconds(1));
        }
    }

    private static long sinceLastRunMs(ServerNode server) {
        return server.isBroker() && server.node().running()
                && server.metricReport().values().get(SINCE_LAST_RUN) instanceof MetricValue.Gauge gauge
                        ? gauge.value().longValue() : 0;
    }
}
