package dev.seedlog.node.shard;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.Network;
import dev.seedlog.env.ShardEnv;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the nodes with which this shard's most recent SASL authentication or TLS handshake failed, so that the
 * {@code status} command can show the failures.
 */
public final class AuthenticationFailures {

    /** How long a failure is remembered. A shard that still needs the connection retries much more often than this. */
    private static final long MAX_AGE_NANOS = Nanos.ofSeconds(60);

    private final Clock clock;
    private final Map<String, Rejection> byAddress = new TreeMap<>();

    private BiConsumer<String, @Nullable String> listener = (address, failure) -> {};

    private record Rejection(String reason, long atNanos) {
    }

    public AuthenticationFailures(Clock clock) {
        this.clock = clock;
    }

    /** Wraps an environment so that authentication failures on its outgoing connections are recorded here. */
    public ShardEnv observe(ShardEnv env) {
        return new ObservedNetwork(env.network()).install(env);
    }

    /** Returns the reason for each recent failure, keyed by peer address. */
    SortedMap<String, String> reasons() {
        expire();
        SortedMap<String, String> reasons = new TreeMap<>();
        byAddress.forEach((address, rejection) -> reasons.put(address, rejection.reason()));
        return reasons;
    }

    /** Sets the listener for changes, which gets the arguments of {@link #record}. */
    public void listen(BiConsumer<String, @Nullable String> onChange) {
        listener = onChange;
    }

    /** Records the reason for a failure, or a success if {@code failure} is null. */
    void record(String address, @Nullable String failure) {
        if (failure != null) {
            expire();
            byAddress.put(address, new Rejection(failure, clock.nanoTime()));
            listener.accept(address, failure);
        } else if (byAddress.remove(address) != null) {
            listener.accept(address, null);
        }
    }

    private void expire() {
        byAddress.values().removeIf(rejection -> clock.nanoTime() - rejection.atNanos() > MAX_AGE_NANOS);
    }

    /** Wraps a network to observe its outgoing connections. */
    private final class ObservedNetwork extends ForwardingNetwork {

        private final Network network;

        private ObservedNetwork(Network network) {
            super(network);
            this.network = network;
        }

        private ShardEnv install(ShardEnv env) {
            return in(env);
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler handler) {
            return network.connect(to, new Observer(to.toString(), handler));
        }
    }

    /** Records a connection's authentication result, and forwards all callbacks to the original handler. */
    private final class Observer extends ForwardingConnectionHandler {

        private final String address;

        private Observer(String address, ConnectionHandler owner) {
            super(owner);
            this.address = address;
        }

        @Override
        public void onConnected() {
            record(address, null);
            super.onConnected();
        }

        @Override
        public void onRejected(String reason) {
            record(address, reason);
            super.onRejected(reason);
        }
    }
}
