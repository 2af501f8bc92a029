package dev.seedlog.wire.connect;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ShardEnv;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A network decorator that chooses the address for each connection to another node, and logs unreachable nodes.
 *
 * <p>Every connection resolves the host name again, because a restarted node may have a new address. If the lookup
 * fails or is slow, the connection uses the last known addresses. Components can call {@link #findAddresses} in advance
 * for hosts that they may need during a DNS outage. {@link ResolvingConnection} describes how addresses are tried.
 */
public final class ResolvingNetwork extends ForwardingNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(ResolvingNetwork.class);
    /** Shorter outages are normal while nodes start or restart. */
    private static final long WARN_AFTER_NANOS = Nanos.ofSeconds(5);
    /** Bounds the memory in clusters where each replacement node has a new name. */
    private static final int MAX_PEERS = 4_096;

    private final ShardEnv env;
    private final long setupTimeoutNanos;
    private final Map<String, HostAddresses> hosts = new LinkedHashMap<>();
    private final Map<HostPort, Long> failingSinceNanos = new LinkedHashMap<>();
    private final RepeatedEvents warnings;

    ResolvingNetwork(ShardEnv env, Config config, Consumer<String> log) {
        super(env.network());
        this.env = env;
        this.setupTimeoutNanos = Nanos.ofMillis(config.getLong(BrokerConfigKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS));
        this.warnings = new RepeatedEvents(log);
    }

    /** Wraps an undecorated environment. Connections time out after {@code socket.connection.setup.timeout.ms}. */
    public static ShardEnv of(ShardEnv env, Config config) {
        return new ResolvingNetwork(env, config, LOG::warn).in(env);
    }

    @Override
    public void findAddresses(String host, Consumer<List<String>> found) {
        HostAddresses addresses = addressesOf(host);
        addresses.refresh(() -> found.accept(addresses.inOrder()));
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return open(to, null, handler);
    }

    @Override
    public Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        return open(to, tls, handler);
    }

    private Connection open(HostPort to, @Nullable String tls, ConnectionHandler handler) {
        long startNanos = env.clock().nanoTime();
        ResolvingConnection connection = new ResolvingConnection(env, addressesOf(to.host()), to, tls, handler,
                failure -> onResult(to, startNanos, failure));
        connection.start(setupTimeoutNanos);
        return connection;
    }

    private HostAddresses addressesOf(String host) {
        evictOldest(hosts);
        return hosts.computeIfAbsent(host, name -> new HostAddresses(env, name));
    }

    private void onResult(HostPort peer, long startNanos, @Nullable String failure) {
        if (failure == null) {
            failingSinceNanos.remove(peer);
            return;
        }
        evictOldest(failingSinceNanos);
        long now = env.clock().nanoTime();
        if (now - failingSinceNanos.computeIfAbsent(peer, key -> startNanos) >= WARN_AFTER_NANOS) {
            warnings.add(now, "Failed to connect to " + peer,
                    ": " + failure + ". Check that the node is running, and check DNS and firewalls.");
        }
    }

    private static void evictOldest(Map<?, ?> peers) {
        if (peers.size() > MAX_PEERS) {
            peers.remove(peers.keySet().iterator().next());
        }
    }
}
