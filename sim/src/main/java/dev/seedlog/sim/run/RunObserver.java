package dev.seedlog.sim.run;

import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimWorld;

/** Observes a run without changing it. */
public interface RunObserver {

    /** Ignores everything. */
    RunObserver NONE = new RunObserver() {
    };

    /** The run is set up, and no node has started yet. */
    default void onStart(SimWorld world, ServerCluster cluster, Recorder recorder) {
    }

    /** A node has started or ended, or a fault has hit it. */
    default void onEvent(String node, String what) {
    }

    /** A node has logged a line. */
    default void onLogLine(String node, String message) {
    }
}
