package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.PeerRequest;
import dev.seedlog.wire.frame.ResponseHandler;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shard's connection to one leader. The connection is opened for the first request. If it closes, it is reopened
 * after a backoff.
 *
 * <p>A connection can also go silent, because a firewall has dropped its state or TCP is backing off after a network
 * partition. If an overdue response delivers no bytes, a replacement connection is opened. The current connection is
 * closed only when the leader has responded on the replacement. The leader may merely be slow to serve fetches, so each
 * replacement doubles the silence that is tolerated.
 */
final class LeaderConnection {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderConnection.class);

    private static final long FIRST_RECONNECT_NANOS = 50_000_000L;
    private static final long LAST_RECONNECT_NANOS = 1_000_000_000L;
    /** The initial limit on how long the leader may send nothing, in addition to {@code replica.fetch.wait.max.ms}. */
    private static final long SILENCE_NANOS = Nanos.ofSeconds(3);
    /** How long connection attempts must fail before the leader counts as unreachable. */
    private static final long UNREACHABLE_NANOS = Nanos.ofSeconds(5);

    private final ShardEnv env;
    private final PeerConnector connector;
    private final int leaderId;
    private final FollowerSettings settings;
    private final Timer retry;
    private final Timer silenceCheck;
    private final long minSilenceLimitNanos;
    private @Nullable HostPort address;
    private @Nullable Link current;
    private @Nullable Link replacement;
    private long silenceLimitNanos;
    private long lastSendNanos;
    /** The start of the first connection attempt since the last successful connection or fetch. */
    private OptionalLong connectingSinceNanos = OptionalLong.empty();
    /** Whether the last connection reached the wrong node, or was closed without a response, as by a proxy. */
    private boolean wasDropped;
    private long backoffNanos;

    LeaderConnection(ShardEnv env, PeerConnector connector, FollowerSettings settings, int leaderId) {
        this.env = env;
        this.connector = connector;
        this.leaderId = leaderId;
        this.settings = settings;
        // The timer only wakes the event loop. The next fetch reconnects.
        this.retry = env.timers().create("leader reconnect", () -> {});
        this.silenceCheck = env.timers().create("leader silence", this::checkSilence);
        this.minSilenceLimitNanos = SILENCE_NANOS + Nanos.ofMillis(settings.waitMs());
        this.silenceLimitNanos = minSilenceLimitNanos;
    }

    /** Sets the leader's address after a registration. A pending backoff ends. */
    void leaderAt(HostPort to) {
        if (!to.equals(address)) {
            close();
        }
        address = to;
        backoffNanos = 0;
        retry.stop();
    }

    /** The leader's address; null if it is not known. */
    @Nullable HostPort address() {
        return address;
    }

    /** Whether a request can be sent: the address is known, and no backoff is pending. */
    boolean isUsable() {
        return address != null && !retry.armed();
    }

    /** Starts the backoff. */
    void pause() {
        retry.startIn(settings.backoffNanos());
    }

    /**
     * Sends a request, after connecting if necessary.
     *
     * @return false if nothing was sent
     */
    boolean send(Api api, WireMessage request, long waitNanos, ResponseHandler handler) {
        if (!isUsable()) {
            return false;
        }
        connect();
        lastSendNanos = env.clock().nanoTime();
        if (!silenceCheck.armed()) {
            silenceCheck.startIn(silenceLimitNanos);
        }
        // replica.socket.timeout.ms is added to the time for which the leader may delay the response.
        return requireNonNull(current).channel.send(PeerRequest.of(api, version -> request),
                settings.timeoutNanos() + waitNanos, handler);
    }

    /** Starts connecting, unless there is a connection or a pending backoff. */
    void connect() {
        if (current == null && isUsable()) {
            current = new Link();
        }
    }

    /** Whether no connection works and none can be established. A leader that is merely slow accepts connections. */
    boolean isUnreachable() {
        return connectingSinceNanos.isPresent()
                && env.clock().nanoTime() - connectingSinceNanos.getAsLong() >= UNREACHABLE_NANOS
                && (current == null || !current.isNegotiated || current.channel.silenceNanos() >= silenceLimitNanos);
    }

    /** Whether the expected broker has responded on the current connection. */
    boolean hasResponded() {
        return current != null && current.isNegotiated;
    }

    /** Called for each fetch response. A timely response shows that the leader is not slow. */
    void onFetched() {
        connectingSinceNanos = OptionalLong.empty();
        if (env.clock().nanoTime() - lastSendNanos < minSilenceLimitNanos) {
            silenceLimitNanos = minSilenceLimitNanos;
        }
    }

    /** Reports a partition's fetch result. See {@link PeerChannel#onResult(ErrorCode)}. */
    void onResult(ErrorCode error) {
        if (current != null) {
            current.channel.onResult(error);
        }
    }

    /** Closes the connection. The handlers of pending requests are called. */
    void close() {
        if (replacement != null) {
            replacement.channel.close(CloseReason.DONE);
        }
        if (current != null) {
            current.channel.close(CloseReason.DONE);
        }
    }

    /** Starts opening a second connection for {@link #tryReplace}. */
    void openReplacement() {
        if (replacement == null && current != null && current.isConnected) {
            replacement = new Link();
        }
    }

    /** Switches to the replacement if the leader has responded on it. The handlers of pending requests are called. */
    boolean tryReplace() {
        if (replacement == null || !replacement.isNegotiated) {
            return false;
        }
        requireNonNull(current).channel.close(CloseReason.DONE);
        return true;
    }

    private void checkSilence() {
        if (current == null) {
            return;
        }
        long silenceNanos = current.channel.silenceNanos();
        if (silenceNanos < silenceLimitNanos) {
            silenceCheck.startIn(silenceLimitNanos - silenceNanos);
        } else if (tryReplace()) {
            LOG.info("Replaced the connection to broker {} at {}, which was silent for {} ms", leaderId, address,
                    Nanos.toMillis(silenceNanos));
            silenceLimitNanos *= 2;
            silenceCheck.startIn(minSilenceLimitNanos);
        } else {
            openReplacement();
            silenceCheck.startIn(LAST_RECONNECT_NANOS);
        }
    }

    /** Closes the connection if an incomplete response holds memory, and has not grown since the last call. */
    void closeIfStalled() {
        if (current != null && current.channel.pollStalled()) {
            env.probes().hit("replica.response.stalled");
            LOG.info("Closing the connection to {}: its response has stalled, and other connections are waiting for"
                    + " memory", address);
            close();
        }
    }

    /** Closes the connection permanently. */
    void stop() {
        address = null;
        close();
        silenceCheck.stop();
        retry.stop();
    }

    /** The current connection or its replacement. The replacement takes over when the current connection closes. */
    private final class Link implements ChannelListener {
        private final PeerChannel channel;
        private boolean isConnected;
        private boolean isNegotiated;

        private Link() {
            connectingSinceNanos = OptionalLong.of(connectingSinceNanos.orElse(env.clock().nanoTime()));
            channel = connector.connect("Broker " + leaderId, leaderId, requireNonNull(address), this);
            channel.negotiate(settings.timeoutNanos() + Nanos.ofMillis(settings.waitMs()));
        }

        @Override
        public void onConnected() {
            isConnected = true;
            if (!wasDropped) {
                onReached();
            }
        }

        private void onReached() {
            wasDropped = false;
            connectingSinceNanos = OptionalLong.empty();
            backoffNanos = 0;
        }

        @Override
        public void onNegotiated() {
            isNegotiated = true;
            onReached();
            if (this == replacement) {
                silenceCheck.startIn(0);
            }
        }

        @Override
        public void onUnsupported() {
            pause();
        }

        @Override
        public void onClosed(CloseReason why) {
            wasDropped |= isConnected && !isNegotiated
                    && (why == CloseReason.PEER_CLOSED || why == CloseReason.RESET || why.isWrongPeer());
            if (this == current) {
                current = replacement;
            }
            replacement = null;
            if (current == null && address != null) {
                backoffNanos = Math.min(LAST_RECONNECT_NANOS, Math.max(FIRST_RECONNECT_NANOS, 2 * backoffNanos));
                retry.startIn(backoffNanos);
            }
        }
    }
}
