package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ListenerShare;
import dev.seedlog.env.Network;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.journal.Journal.Kind;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A broker's network that adds a {@link ProtocolCheck} to each of the application's connections. */
final class ProtocolCheckNetwork extends ForwardingNetwork {

    private final Network network;
    private final ClientAddresses addresses;
    private final Supplier<@Nullable TestHistory> history;

    private ProtocolCheckNetwork(Network network, ClientAddresses addresses, Supplier<@Nullable TestHistory> history) {
        super(network);
        this.network = network;
        this.addresses = addresses;
        this.history = history;
    }

    static ShardEnv wrap(ShardEnv env, ClientAddresses addresses, Supplier<@Nullable TestHistory> history) {
        return new ProtocolCheckNetwork(env.network(), addresses, history).in(env);
    }

    @Override
    public ListenerShare share(HostPort at, Acceptor acceptor) {
        return super.share(at, socket -> {
            ConnectionHandler broker = acceptor.accept(socket);
            return broker == null || !addresses.isFromApplication(socket) ? broker
                    : new ProtocolCheck(broker, addresses.security().protocol(), this::report);
        });
    }

    private void report(String text) {
        TestHistory current = history.get();
        if (current != null) {
            current.add("cluster", Kind.TURNING_POINT, text, null);
        }
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return network.connect(to, handler);
    }

    @Override
    public Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        return network.connect(to, tls, handler);
    }

    @Override
    public Connection connectResolved(HostPort to, String address, @Nullable String tls, ConnectionHandler handler) {
        return network.connectResolved(to, address, tls, handler);
    }
}
