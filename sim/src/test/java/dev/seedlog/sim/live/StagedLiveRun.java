package dev.seedlog.sim.live;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.sim.scenario.StagedCluster;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** The clients of storms on real clusters, run on a simulated node. */
public final class StagedLiveRun {

    private static final long SECOND = 1_000_000_000;

    private final StagedCluster cluster = new StagedCluster(1, SimOptions.calm(), new StagedCluster.Cast(
            List.of(EnumSet.allOf(ProcessRole.class)), false, Map.of(), ClusterFeatures.LATEST));
    private final SimNode clients = cluster.world().node("clients");
    private final LiveRun run;
    private boolean over;

    /** Runs the workload of a seed until everything was read. */
    public StagedLiveRun(long seed) {
        cluster.start();
        run = new LiveRun(new LiveRun.Plan(cluster.bootstrap(), seed, 10 * SECOND, 40, "", 1), FaultInjector.NONE,
                () -> over = true);
        clients.start(1, run);
        assertTrue(cluster.world().runUntil(() -> over || !clients.running(), 300 * SECOND), "the run does not end");
    }

    public LiveRun run() {
        return run;
    }

    /** Stops the clients after a while. */
    public void stop() {
        cluster.world().runFor(30 * SECOND);
        clients.stop();
        assertTrue(cluster.world().runUntil(() -> !clients.running(), 30 * SECOND), "the clients do not stop");
        assertNull(clients.fatalReason());
    }
}
