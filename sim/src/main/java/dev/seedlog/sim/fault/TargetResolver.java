package dev.seedlog.sim.fault;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.ClientHosts;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.simworld.SimNode;
import java.util.Optional;

/** Resolves a {@link Target} to the node or client that it currently refers to. */
final class TargetResolver {
    private final ServerCluster cluster;
    private final ClientHosts clients;
    private final ClusterEvents events;

    TargetResolver(ServerCluster cluster, ClientHosts clients, ClusterEvents events) {
        this.cluster = cluster;
        this.clients = clients;
        this.events = events;
    }

    /** The host of the target node or client. The "all controllers" target resolves to the active controller's host. */
    Optional<SimNode> machine(Target target) {
        if (target instanceof Target.Client client) {
            return clients.all().stream().filter(machine -> machine.name().equals(client.id())).findFirst();
        }
        if (target instanceof Target.Node node) {
            return machineOf(node.id());
        }
        if (target instanceof Target.MetadataLog log) {
            return machineOf(log.nodeId());
        }
        if (target instanceof Target.Leader leader) {
            TopicImage topic = cluster.metadata().newest().topics().topic(leader.topic());
            PartitionImage partition = topic == null ? null : topic.partition(leader.partition());
            return partition == null ? Optional.empty() : machineOf(partition.leader());
        }
        return machineOf(events.controller());
    }

    private Optional<SimNode> machineOf(int nodeId) {
        return cluster.nodes().stream().filter(server -> server.id() == nodeId).findFirst().map(ServerNode::node);
    }
}
