package dev.seedlog.sim.driver;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.fault.Nemesis;
import dev.seedlog.sim.workload.client.OperatedNodes;
import dev.seedlog.simworld.SimWorld;

/**
 * Lets a workload's simulated operators read the committed metadata and restart nodes through the nemesis (fault
 * injector).
 */
record OperatedServers(SimWorld world, ServerCluster servers, Nemesis nemesis) implements OperatedNodes {

    @Override
    public MetadataImage metadata() {
        return servers.metadata().newest();
    }

    @Override
    public boolean isAboutToRegister(int nodeId) {
        return servers.broker(nodeId).orElseThrow().isAboutToRegister();
    }

    /** Schedules the restart as a separate event, because the caller is inside its own event loop iteration. */
    @Override
    public void restart(int nodeId) {
        world.in(0, () -> servers.broker(nodeId).ifPresent(nemesis::restart));
    }
}
