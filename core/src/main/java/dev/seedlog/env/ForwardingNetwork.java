package dev.seedlog.env;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.plugin.Plugins;
import dev.seedlog.env.store.ObjectStore;
import java.util.List;
import java.util.function.Consumer;

/**
 * Base class for network decorators that change how outgoing connections are opened, for example to add TLS or SASL.
 * All other operations are delegated to the underlying network.
 */
public abstract class ForwardingNetwork implements Network {

    private final Network network;

    /** Forwards to {@code network}. */
    protected ForwardingNetwork(Network network) {
        this.network = network;
    }

    /** The same environment with this network. */
    protected final ShardEnv in(ShardEnv env) {
        return new ShardEnv(env.clock(), env.timers(), env.random(), this, env.disk(), env.shards(), env.faults(),
                env.probes());
    }

    @Override
    public final Listener listen(HostPort at, Acceptor acceptor) {
        return network.listen(at, acceptor);
    }

    @Override
    public final Listener listen(HostPort at, String tls, Acceptor acceptor) {
        return network.listen(at, tls, acceptor);
    }

    @Override
    public ListenerShare share(HostPort at, Acceptor acceptor) {
        return network.share(at, acceptor);
    }

    @Override
    public final String hostName() {
        return network.hostName();
    }

    @Override
    public void findAddresses(String host, Consumer<List<String>> found) {
        network.findAddresses(host, found);
    }

    @Override
    public final ObjectStore objectStore(ObjectStoreConfig config) {
        return network.objectStore(config);
    }

    @Override
    public final Plugins plugins() {
        return network.plugins();
    }

    @Override
    public final void read(DocumentAddress address, DocumentHandler handler) {
        network.read(address, handler);
    }

    @Override
    public final void post(DocumentAddress address, String authorization, String form, DocumentHandler handler) {
        network.post(address, authorization, form, handler);
    }

    @Override
    public final void useTls(String name, TlsConfig config) {
        network.useTls(name, config);
    }

    @Override
    public final void checkTls(String name, TlsConfig config) {
        network.checkTls(name, config);
    }

    @Override
    public final List<String> listenersWithExpiredCertificates() {
        return network.listenersWithExpiredCertificates();
    }
}
