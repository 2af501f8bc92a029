package dev.seedlog.sim.fault;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Provides the individual steps of compound faults, which target nodes by role. Every step respects the fault budget
 * (the faults that the cluster must tolerate): if the budget forbids a power failure or disk loss, the process is
 * killed instead.
 */
final class TargetedFaults {

    private static final int MAX_LATENCY_FACTOR = 100;

    private final FaultSite site;
    private final ServerCluster cluster;
    private final List<NodeFaults> faults;
    private final HostFaults machines;

    /**
     * @param faults the faults of each node, in the order of the nodes
     */
    TargetedFaults(FaultSite site, ServerCluster cluster, List<NodeFaults> faults, HostFaults machines) {
        this.site = site;
        this.cluster = cluster;
        this.faults = faults;
        this.machines = machines;
    }

    /** A short random delay, up to half a second. */
    static long shortly(RandomSource random) {
        int bound = List.of(1, 5, 50, 500).get(random.nextInt(4));
        return FaultSite.MILLI / 10 * random.nextInt(10 * bound);
    }

    /** Kills a node, cuts its power or removes its disk. It is started again soon. */
    void crash(int id, RandomSource random) {
        int kind = random.nextInt(6);
        long downNanos = random.nextInt(3) == 0 ? FaultSite.duration(random, 3_000) : FaultSite.MILLI;
        if (kind == 0) {
            int maxDownMs = FaultSite.one(List.of(20, 500, 3_000), random);
            faultsOf(id).loss().lose(FaultSite.MILLI * (1 + random.nextInt(maxDownMs)), random);
        }
        if (kind <= 2) {
            cutPower(id, downNanos);
        } else {
            kill(id, downNanos);
        }
    }

    /** Kills a node, which is started again after a time. */
    void kill(int id, long downNanos) {
        SimNode node = server(id).node();
        if (node.running()) {
            node.resume();
            node.kill();
            site.episodes().happened(FaultKind.KILL);
            faultsOf(id).operator().startLater(downNanos);
        }
    }

    /** Cuts the power of a node, or kills it if the budget forbids that. */
    void cutPower(int id, long downNanos) {
        SimNode node = server(id).node();
        if (node.running()) {
            node.resume();
            machines.cutPower(server(id), FaultKind.POWER_CUT);
            faultsOf(id).operator().startLater(downNanos);
        }
    }

    /** Whether two brokers are running, and the fault budget allows both to lose power now. */
    boolean mayCutPowerOfBoth(int id, int otherId) {
        return machines.budget().allowsPowerCuts(server(id), server(otherId)) && server(id).node().running()
                && server(otherId).node().running();
    }

    /** Cuts the power of two brokers at the same moment. Requires {@link #mayCutPowerOfBoth}. */
    void cutPowerOfBoth(int id, int otherId, long downNanos) {
        for (int broker : List.of(id, otherId)) {
            server(broker).node().resume();
            machines.cutPowerUnchecked(server(broker), FaultKind.POWER_CUT);
            faultsOf(broker).operator().startLater(downNanos);
        }
    }

    /** Partitions a node from other nodes, but not from clients, for a time. */
    void cutOff(int id, ProcessRole others, long nanos) {
        network().partitionFor(List.of(server(id).node()), others(id, others), nanos);
        site.episodes().begin(FaultKind.PARTITION, nanos, () -> {});
    }

    /** Partitions a node until the fault is ended. Only one node at a time can be partitioned like this. */
    Episodes.Episode cutOff(int id, ProcessRole role) {
        return cutOff(server(id).node(), others(id, role));
    }

    /** Partitions two nodes from each other until the fault is ended. */
    Episodes.Episode cutBetween(int id, int otherId) {
        return cutOff(server(id).node(), List.of(server(otherId).node()));
    }

    private Episodes.Episode cutOff(SimNode node, List<SimNode> others) {
        network().partition(List.of(node), others);
        return site.episodes().begin(FaultKind.PARTITION, () -> others.forEach(other -> {
            network().unblock(node, other);
            network().unblock(other, node);
        }));
    }

    /** Partitions a node from all other nodes, but not from clients, for a time. */
    FaultOutcome isolate(int id, long nanos) {
        return site.isolate(server(id).node(), nanos);
    }

    /** Resets the connections of a node with others. Bytes on their way are lost. */
    void reset(int id, ProcessRole others) {
        others(id, others).forEach(other -> network().reset(server(id).node(), other));
    }

    /** Resets all client connections of a node, so that the responses to requests in flight are lost. */
    FaultOutcome resetClients(int id) {
        Episodes.Episode episode = site.episodes().begin(FaultKind.RESET, () -> {});
        site.clients().forEach(client -> network().reset(client, server(id).node()));
        episode.end();
        return episode;
    }

    /** Delays everything that a node sends to others for a time. */
    void delay(int id, ProcessRole others, long nanos) {
        others(id, others).forEach(other -> network().clog(server(id).node(), other, nanos));
        site.episodes().begin(FaultKind.CLOG, nanos, () -> {});
    }

    /** Holds what a node sends to another node on their current connections, until the fault is ended. */
    Episodes.Episode stall(int id, int otherId) {
        SimNode node = server(id).node();
        SimNode other = server(otherId).node();
        network().stall(node, other);
        return site.episodes().begin(FaultKind.CLOG, () -> network().resume(node, other));
    }

    /** Whether the fault budget allows a broker to lose acknowledged records now. */
    boolean mayLoseRecords(int id) {
        return machines.budget().allowsLostDisk(server(id));
    }

    /** Cuts the power of a host whose node is down, unless the budget forbids that. */
    void cutPowerIfDown(int id) {
        if (!server(id).node().running()) {
            machines.cutPower(server(id), FaultKind.POWER_CUT);
        }
    }

    /** Slows down the links between nodes with a role for a time. */
    void slowLinks(ProcessRole role, long nanos, RandomSource random) {
        int latencyFactor = 1 + random.nextInt(MAX_LATENCY_FACTOR);
        for (ServerNode server : cluster.nodes()) {
            if (has(server, role)) {
                others(server.id(), role)
                        .forEach(other -> network().degrade(server.node(), other, latencyFactor, 1, nanos));
            }
        }
        site.episodes().begin(FaultKind.SLOW_LINK, nanos, () -> {});
    }

    /** The nodes with the controller role. */
    List<Integer> controllers() {
        return cluster.nodes().stream().filter(ServerNode::isController).map(ServerNode::id).toList();
    }

    private List<SimNode> others(int id, ProcessRole role) {
        List<SimNode> others = new ArrayList<>();
        for (ServerNode server : cluster.nodes()) {
            if (server.id() != id && has(server, role)) {
                others.add(server.node());
            }
        }
        return others;
    }

    private static boolean has(ServerNode server, ProcessRole role) {
        return role == ProcessRole.BROKER ? server.isBroker() : server.isController();
    }

    private ServerNode server(int id) {
        return cluster.nodes().get(indexOf(id));
    }

    NodeFaults faultsOf(int id) {
        return faults.get(indexOf(id));
    }

    private int indexOf(int id) {
        List<ServerNode> servers = cluster.nodes();
        for (int i = 0; i < servers.size(); i++) {
            if (servers.get(i).id() == id) {
                return i;
            }
        }
        throw new IllegalArgumentException("there is no node " + id);
    }

    private SimNetwork network() {
        return site.world().network();
    }
}
