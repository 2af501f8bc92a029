package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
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
import dev.seedlog.real.store.RealObjectStore;
import dev.seedlog.real.tls.TlsContext;
import dev.seedlog.real.tls.TlsContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Gives one shard (event loop) access to the real network. Creates the shard's listeners and connections. */
public final class RealNetwork implements Network {

    private final ShardSockets sockets;
    private final SocketSettings settings;
    private final Documents documents;
    private final SharedListeners listeners;
    private final TlsContexts tls;
    private final int shard;
    private long lastId;

    public RealNetwork(ShardSockets sockets, int shard) {
        this.shard = shard;
        this.sockets = sockets;
        this.settings = sockets.settings();
        this.documents = sockets.services().documents();
        this.listeners = sockets.services().listeners();
        this.tls = sockets.services().tls();
    }

    @Override
    public Listener listen(HostPort at, Acceptor acceptor) {
        return listen(at, (TlsContext) null, acceptor);
    }

    @Override
    public Listener listen(HostPort at, String tlsName, Acceptor acceptor) {
        return listen(at, tls.get(tlsName), acceptor);
    }

    private Listener listen(HostPort at, @Nullable TlsContext context, Acceptor acceptor) {
        ServerSocketChannel channel = null;
        try {
            channel = ServerSocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            settings.applyToListener(channel);
            // The kernel queues up to socket.listen.backlog.size connections.
            channel.bind(addressToListenAt(at), settings.backlog());
            int port = ((InetSocketAddress) channel.getLocalAddress()).getPort();
            SharedListener shared = new SharedListener(new HostPort(at.host(), port), context, shard,
                    accepted -> accepted(accepted, context, acceptor));
            return new RealListener(sockets, channel, shared, listeners);
        } catch (IOException e) {
            NetworkException failure = NetworkErrors.ofListen(at, e);
            if (channel != null) {
                try {
                    channel.close();
                } catch (IOException again) {
                    failure.addSuppressed(again);
                }
            }
            throw failure;
        }
    }

    private static InetSocketAddress addressToListenAt(HostPort at) throws IOException {
        if (at.host().isEmpty()) {
            return new InetSocketAddress(at.port());
        }
        InetAddress[] addresses = HostNames.lookUp(at.host());
        return new InetSocketAddress(addresses[0], at.port());
    }

    @Override
    public ListenerShare share(HostPort at, Acceptor acceptor) {
        SharedListener shared = listeners.find(at);
        if (shared == null) {
            throw new NetworkException("no shard of this node listens at " + at, null);
        }
        return new ShardAcceptor(shard, shared, listeners, sockets.inbox(),
                accepted -> accepted(accepted, shared.tls(), acceptor));
    }

    @Override
    public void read(DocumentAddress address, DocumentHandler handler) {
        documents.read(address, sockets.inbox(), handler);
    }

    @Override
    public void post(DocumentAddress address, String authorization, String form, DocumentHandler handler) {
        documents.post(address, authorization, form, sockets.inbox(), handler);
    }

    @Override
    public ObjectStore objectStore(ObjectStoreConfig config) {
        return new RealObjectStore(sockets.services().stores(), config, sockets.inbox(), sockets.timers());
    }

    @Override
    public Plugins plugins() {
        return sockets.services().plugins().forShard(sockets.inbox());
    }

    @Override
    public String hostName() {
        return HostNames.ofThisMachine();
    }

    @Override
    public void findAddresses(String host, Consumer<List<String>> found) {
        InetAddress[] known = HostNames.withoutLookup(host);
        if (known == null) {
            sockets.lookUp(host, addresses -> found.accept(texts(addresses)));
        } else {
            found.accept(texts(known));
        }
    }

    private static List<String> texts(InetAddress[] addresses) {
        return Arrays.stream(addresses).map(InetAddress::getHostAddress).toList();
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return connectResolved(to, to.host(), null, handler);
    }

    @Override
    public Connection connect(HostPort to, String tlsName, ConnectionHandler handler) {
        return connectResolved(to, to.host(), tlsName, handler);
    }

    @Override
    public Connection connectResolved(HostPort to, String address, @Nullable String tlsName,
            ConnectionHandler handler) {
        ConnectAttempts attempts = new ConnectAttempts(sockets, new HostPort(address, to.port()));
        RealConnection connection = tlsName == null
                ? new RealConnection(sockets, ++lastId, to, attempts, handler)
                : new TlsConnection(sockets, ++lastId, to, attempts, tls.get(tlsName), handler);
        sockets.flushLater(connection);
        return connection;
    }

    @Override
    public void useTls(String name, TlsConfig config) {
        tls.use(name, config);
    }

    @Override
    public void checkTls(String name, TlsConfig config) {
        tls.check(name, config);
    }

    @Override
    public List<String> listenersWithExpiredCertificates() {
        return tls.expired(Instant.now());
    }

    private void accepted(SocketChannel channel, @Nullable TlsContext context, Acceptor acceptor) {
        RealConnection connection;
        try {
            settings.apply(channel);
            connection = context == null ? new RealConnection(sockets, ++lastId, channel)
                    : new TlsConnection(sockets, ++lastId, channel, context);
        } catch (IOException e) {
            // The connection was reset before it was accepted.
            CloseHelper.quietClose(channel);
            return;
        }
        ConnectionHandler handler = acceptor.accept(connection);
        connection.serveBy(handler);
    }
}
