package dev.seedlog.sim.workload.client;

import dev.seedlog.env.NodeProgram;

/** A simulated client that may be killed. The client loses its state when it restarts. */
public interface KillableProgram extends NodeProgram {

    /** The process was killed: records that the results of pending operations are unknown. */
    void died();
}
