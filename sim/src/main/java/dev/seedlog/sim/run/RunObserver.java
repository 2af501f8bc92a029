package dev.seedlog.sim.run;

import dev.seedlog.sim.driver.SimulatedCluster;

/** Observes a simulation run without changing it. */
@FunctionalInterface
public interface RunObserver {

    /** Ignores everything. */
    RunObserver NONE = cluster -> {};

    /** The run is set up, and no node has started yet. This is called on the thread of the run. */
    void onStart(SimulatedCluster cluster);
}
