package dev.seedlog.sim.fault;

import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;

/**
 * The fault injectors and the simulated operator for one node.
 *
 * @param operator restarts the node
 * @param processes kills and pauses the node
 * @param disk disk errors
 * @param corruption corrupt logs
 * @param loss lost disks
 * @param checkpoints deleted checkpoints
 */
public record NodeFaults(Operator operator, ProcessFaults processes, ServerDiskFaults disk, LogCorruption corruption,
        DiskLoss loss, CheckpointLoss checkpoints) {

    /** Creates the faults of a node. */
    public static NodeFaults of(ServerNode server, FaultSite site, HostFaults machines,
            Recorder recorder) {
        Operator operator = new Operator(server, site, machines.budget(), recorder);
        LogCorruption corruption = new LogCorruption(site, server, operator, recorder, machines.budget());
        operator.beforeStart(corruption::beforeStart);
        server.node().disk().observeAppends(new ReserveWatch(server, recorder)::onAppend);
        return new NodeFaults(operator, new ProcessFaults(site, server, operator, machines),
                new ServerDiskFaults(site, server, operator, machines), corruption,
                new DiskLoss(site, server, operator, machines), new CheckpointLoss(site, server, operator));
    }
}
