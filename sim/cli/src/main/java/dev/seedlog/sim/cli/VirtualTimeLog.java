package dev.seedlog.sim.cli;

import dev.seedlog.logging.LogOutput;
import dev.seedlog.logging.ThreadLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.Locale;

/** Adds the virtual time and the simulated node's name to a run's log lines. Each run has its own thread. */
record VirtualTimeLog(SimWorld world) implements ThreadLog {

    private static final double NANOS_PER_SECOND = 1e9;

    static void install(SimulatedCluster cluster) {
        LogOutput.onThisThread(new VirtualTimeLog(cluster.world()));
    }

    @Override
    public String time() {
        return String.format(Locale.ROOT, "%10.6fs", world.nowNanos() / NANOS_PER_SECOND);
    }

    @Override
    public String node() {
        SimNode running = world.running();
        return running == null ? "-" : running.name();
    }
}
