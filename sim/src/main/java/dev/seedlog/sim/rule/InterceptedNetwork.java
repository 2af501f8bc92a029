package dev.seedlog.sim.rule;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ListenerShare;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.node.shard.WorkerShard;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A shard's network that wraps the application's connections in {@link InterceptedConnection}s. */
final class InterceptedNetwork extends ForwardingNetwork {

    private final Interception interception;
    private final int brokerId;
    private final ShardEnv env;
    private final Predicate<Connection> isFromApplication;
    private @Nullable ShardProgram shard;

    InterceptedNetwork(Interception interception, int brokerId, ShardEnv env, Predicate<Connection> isFromApplication) {
        super(env.network());
        this.interception = interception;
        this.brokerId = brokerId;
        this.env = env;
        this.isFromApplication = isFromApplication;
    }

    ShardProgram createShard(NodeProgram broker, NodeControl control) {
        shard = broker.createShard(in(env), control);
        return shard;
    }

    /** Worker shards accept all client connections, as shares of the control loop's listeners. */
    @Override
    public ListenerShare share(HostPort at, Acceptor acceptor) {
        return super.share(at, socket -> shard instanceof WorkerShard worker && isFromApplication.test(socket)
                ? new InterceptedConnection(socket, interception, brokerId, env, worker).offerTo(acceptor)
                : acceptor.accept(socket));
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return env.network().connect(to, handler);
    }

    @Override
    public Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        return env.network().connect(to, tls, handler);
    }

    @Override
    public Connection connectResolved(HostPort to, String address, @Nullable String tls, ConnectionHandler handler) {
        return env.network().connectResolved(to, address, tls, handler);
    }
}
