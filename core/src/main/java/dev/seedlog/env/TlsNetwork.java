package dev.seedlog.env;

import dev.seedlog.base.HostPort;

/** A network decorator whose outgoing connections use TLS. */
public final class TlsNetwork extends ForwardingNetwork {

    private final Network network;
    private final String tls;

    private TlsNetwork(Network network, String tls) {
        super(network);
        this.network = network;
        this.tls = tls;
    }

    /**
     * An environment with such a network.
     *
     * @param tls a name that {@link Network#useTls} knows
     */
    public static ShardEnv of(ShardEnv env, String tls) {
        return new TlsNetwork(env.network(), tls).in(env);
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return network.connect(to, tls, handler);
    }
}
