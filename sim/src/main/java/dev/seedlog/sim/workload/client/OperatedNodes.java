package dev.seedlog.sim.workload.client;

import dev.seedlog.metadata.MetadataImage;

/** The nodes of a simulated run, as an operator with access to their machines sees them. */
public interface OperatedNodes {

    /** The latest committed metadata. */
    MetadataImage metadata();

    /** Shuts a node down and starts it again. A node that is down or paused may be left alone. */
    void restart(int nodeId);
}
