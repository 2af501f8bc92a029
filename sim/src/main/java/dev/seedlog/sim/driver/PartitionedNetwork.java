package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ShardEnv;
import java.util.function.Predicate;

/**
 * The sockets of a real node, with partitions between it and other nodes. Each connection between two nodes is opened
 * by one of them, so it is enough to watch the outgoing ones. No proxy stands between the nodes: without a partition,
 * they see the operating system's own behaviour, such as a refused connection to a killed node.
 */
final class PartitionedNetwork extends ForwardingNetwork {

    private final ShardEnv env;
    private final Predicate<HostPort> isCutOff;

    private PartitionedNetwork(ShardEnv env, Predicate<HostPort> isCutOff) {
        super(env.network());
        this.env = env;
        this.isCutOff = isCutOff;
    }

    /**
     * The environment of a shard with this network.
     *
     * @param isCutOff whether a partition separates the node from an address now; called on the shard's thread
     */
    static ShardEnv wrap(ShardEnv env, Predicate<HostPort> isCutOff) {
        return new PartitionedNetwork(env, isCutOff).in(env);
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return new PartitionedConnection(
                env.timers(), () -> isCutOff.test(to), handler, own -> env.network().connect(to, own));
    }

    @Override
    public Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        return new PartitionedConnection(
                env.timers(), () -> isCutOff.test(to), handler, own -> env.network().connect(to, tls, own));
    }
}
