package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ShardEnv;
import java.util.function.Predicate;

/**
 * Wraps a real node's sockets to inject network partitions between nodes. Every inter-node connection is opened by one
 * of the two nodes, so only outgoing connections need to be intercepted. There is no proxy, so outside a partition the
 * nodes see normal operating system behaviour, such as "connection refused" from a killed node.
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
