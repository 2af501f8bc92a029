package dev.seedlog.sim.live;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.SimNode;

/** The clients of storms on real clusters, run on a simulated node. */
public final class SimulatedLiveRun {

    private static final long SECOND = 1_000_000_000;

    private final SimulatedCluster cluster = ClusterDriver.simulated(1).start();
    private final SimNode clients;
    private final LiveRun run;
    private boolean over;

    /** Runs the workload of a seed until everything was read. */
    public SimulatedLiveRun(long seed) {
        run = new LiveRun(new LiveRun.Plan(cluster.brokerAddresses(), seed, 10 * SECOND, 40, "", 1), FaultInjector.NONE,
                () -> over = true);
        clients = cluster.startClient("clients", run);
        assertTrue(cluster.world().runUntil(() -> over || !clients.running(), 300 * SECOND), "the run does not end");
    }

    public LiveRun run() {
        return run;
    }

    /** Stops the clients after a while, and closes the cluster. */
    public void stop() {
        cluster.world().runFor(30 * SECOND);
        clients.stop();
        assertTrue(cluster.world().runUntil(() -> !clients.running(), 30 * SECOND), "the clients do not stop");
        assertNull(clients.fatalReason());
        cluster.close();
    }
}
