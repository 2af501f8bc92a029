package dev.seedlog.sim.workload.client;

import dev.seedlog.env.NodeProgram;

/** A client that may be killed. It starts again without its state. */
public interface KillableProgram extends NodeProgram {

    /** The process was killed: records that the results of pending operations are unknown. */
    void died();
}
