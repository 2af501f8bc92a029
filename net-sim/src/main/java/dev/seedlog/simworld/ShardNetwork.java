package dev.seedlog.simworld;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.ListenerShare;
import dev.seedlog.env.Network;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.plugin.Plugins;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.simworld.plugin.SimulatedIdentityProvider;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives one shard (event loop) access to the simulated network. */
final class ShardNetwork implements Network {

    private static final List<String> ANY_OR_LOOPBACK = List.of("", "0.0.0.0", "::", "localhost", "127.0.0.1", "::1");
    private static final long DOCUMENT_DELAY_NANOS = Nanos.ofMillis(50);

    private final TcpNetwork network;
    private final NetworkIo io;
    private final SimProcess process;
    private @Nullable ShardPlugins plugins;

    ShardNetwork(TcpNetwork network, NetworkIo io) {
        this.network = network;
        this.io = io;
        this.process = io.process();
    }

    @Override
    public Listener listen(HostPort at, Acceptor acceptor) {
        return listen(at, (TlsConfig) null, acceptor);
    }

    @Override
    public Listener listen(HostPort at, String tls, Acceptor acceptor) {
        return listen(at, process.tls(tls), acceptor);
    }

    private Listener listen(HostPort at, @Nullable TlsConfig tls, Acceptor acceptor) {
        SimHost machine = process.machine();
        if (!isOwn(at.host())) {
            throw new NetworkException("cannot listen at " + at + ": not an address of " + machine.host(), null);
        }
        HostPort address = at.port() == 0 ? new HostPort(at.host(), network.freePort(machine)) : at;
        SimListener listener = new SimListener(io, address, tls, acceptor, network::unbind);
        if (!network.bind(listener)) {
            throw new NetworkException("cannot listen at " + at + ": the address is in use", null);
        }
        process.atEnd(listener::close);
        return listener;
    }

    @Override
    public String hostName() {
        return process.machine().host();
    }

    @Override
    public ListenerShare share(HostPort at, Acceptor acceptor) {
        SimListener first = network.listener(process, at.port());
        if (first == null) {
            throw new NetworkException("no shard of this node listens at " + at, null);
        }
        return first.share(io, acceptor);
    }

    @Override
    public void useTls(String name, TlsConfig config) {
        process.useTls(name, config);
    }

    @Override
    public void checkTls(String name, TlsConfig config) {
        // There are no files that could be missing.
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return open(to, null, null, handler);
    }

    @Override
    public Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        return open(to, null, tls, handler);
    }

    @Override
    public void findAddresses(String host, Consumer<List<String>> found) {
        if (isOwn(host)) {
            found.accept(List.of(host));
        } else {
            network.dns().lookUp(io, host, found);
        }
    }

    @Override
    public Connection connectResolved(HostPort to, String address, @Nullable String tls, ConnectionHandler handler) {
        return open(to, address, tls, handler);
    }

    private Connection open(HostPort to, @Nullable String address, @Nullable String tls, ConnectionHandler handler) {
        SimHost here = process.machine();
        SimHost target = isOwn(to.host()) ? here : network.machine(to.host());
        if (address != null && target != null && target != here) {
            target = network.route(address);
        }
        HostPort local = new HostPort(here.host(), network.freePort(here));
        return SimConnection.open(network, io, handler, local, to, target, tls == null ? null : process.tls(tls));
    }

    @Override
    public ObjectStore objectStore(ObjectStoreConfig config) {
        return new ShardObjectStore(network.objectStore(), io, config);
    }

    @Override
    public Plugins plugins() {
        if (plugins == null) {
            plugins = new ShardPlugins(network, io);
        }
        return plugins;
    }

    /** The identity provider is slow or unreachable during a DNS outage on the host. */
    @Override
    public void read(DocumentAddress address, DocumentHandler handler) {
        SimDns.Outage outage = network.dns().encounterOutage(io);
        String content = outage != null && outage.fails() ? null : SimulatedIdentityProvider.document(address.url());
        Runnable completion = content == null ? () -> handler.onFailure(address + " is unreachable")
                : () -> handler.onDocument(content.getBytes(StandardCharsets.UTF_8));
        network.context().in(DOCUMENT_DELAY_NANOS + (outage == null ? 0 : outage.delayNanos()), () -> {
            if (process.alive()) {
                io.addInput(completion);
            }
        });
    }

    @Override
    public void post(DocumentAddress address, String authorization, String form, DocumentHandler handler) {
        read(address, handler);
    }

    private boolean isOwn(String host) {
        return host.equals(process.machine().host()) || ANY_OR_LOOPBACK.contains(host);
    }
}
