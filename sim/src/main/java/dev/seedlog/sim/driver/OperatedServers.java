package dev.seedlog.sim.driver;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.fault.Nemesis;
import dev.seedlog.sim.workload.client.OperatedNodes;
import dev.seedlog.simworld.SimWorld;

/** Gives the operators of a workload the committed metadata, and has the nemesis restart nodes for them. */
record OperatedServers(SimWorld world, ServerCluster servers, Nemesis nemesis) implements OperatedNodes {

    @Override
    public MetadataImage metadata() {
        return servers.metadata().newest();
    }

    /** The caller is in a turn of its own process, so the restart is another event. */
    @Override
    public void restart(int nodeId) {
        world.in(0, () -> servers.broker(nodeId).ifPresent(nemesis::restart));
    }
}
