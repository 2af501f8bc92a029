package dev.seedlog.sim.oracle;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import java.util.Map;

/** Periodically checks that no broker has more fetch sessions than its cache has slots. */
record FetchSessionWatch(SimWorld world, ServerCluster cluster, Recorder recorder) {
    static final String SLOTS = BrokerConfigKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS.name();

    private static final String METRICS = "kafka.server:type=FetchSessionCache,name=";
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(10);

    void schedule() {
        world.in(INTERVAL_NANOS, () -> {
            cluster.nodes().stream().filter(server -> server.isBroker() && server.isServing()).forEach(this::check);
            schedule();
        });
    }

    private void check(ServerNode server) {
        Map<String, Double> metrics = MetricNumbers.of(server.metricReport());
        int sessions = metrics.getOrDefault(METRICS + "NumIncrementalFetchSessions", 0.0).intValue();
        int configured = Integer.parseInt(server.setting(SLOTS, String.valueOf(Integer.MAX_VALUE)));
        // Unless sessions are disabled, each shard has at least one slot.
        int slots =
                configured == 0 ? 0 : Math.max(configured, Integer.parseInt(server.setting(RunSettings.SHARDS, "1")));
        recorder.reachedIf(RunSituation.FETCH_SESSIONS_FULL, sessions > 0 && sessions == slots);
        recorder.reachedIf(RunSituation.FETCH_SESSION_EVICTED,
                metrics.getOrDefault(METRICS + "IncrementalFetchSessionEvictionsPerSec", 0.0) > 0);
        if (sessions > slots) {
            recorder.broken("state-limit-exceeded", Scope.of(Subject.node(server.node().name())),
                    server.node() + " has " + sessions + " fetch sessions; the limit is " + slots);
        }
    }
}
