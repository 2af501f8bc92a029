package dev.seedlog.sim.workload.client;

import dev.seedlog.metadata.MetadataImage;

/** Gives a simulated operator direct access to the nodes, like an operator with access to their hosts. */
public interface OperatedNodes {

    /** The latest committed metadata. */
    MetadataImage metadata();

    /** Whether a broker is still starting, and has not yet sent its registration. */
    boolean isAboutToRegister(int nodeId);

    /** Shuts a node down and starts it again. A node that is down or paused may be left alone. */
    void restart(int nodeId);
}
