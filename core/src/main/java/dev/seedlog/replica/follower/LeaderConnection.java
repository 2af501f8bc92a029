package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.PeerRequest;
import dev.seedlog.wire.frame.ResponseHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shard's connection to one leader. The connection is opened for the first request. If it closes, it is reopened
 * after a backoff.
 */
final class LeaderConnection implements ChannelListener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderConnection.class);

    /**
     * The response size limit. It must be large, because a response contains at least one complete batch, which can be
     * as large as a Produce request. It is just below the value of a TLS record header read as a length, so that a
     * leader that unexpectedly uses TLS is detected.
     */
    private static final int LARGEST_RESPONSE_BYTES = 0x15000000 - 1;
    private static final long FIRST_RECONNECT_NANOS = 50_000_000L;
    private static final long LAST_RECONNECT_NANOS = 1_000_000_000L;

    private final ShardEnv env;
    private final PeerConnector connector;
    private final int leaderId;
    private final FollowerSettings settings;
    private final Timer retry;
    private @Nullable HostPort address;
    private @Nullable PeerChannel channel;
    private long backoffNanos;

    LeaderConnection(ShardEnv env, FrameBuffers buffers, FollowerSettings settings, int leaderId) {
        this.env = env;
        this.connector =
                new PeerConnector(env, buffers, "broker-" + settings.brokerId() + "-fetcher", LARGEST_RESPONSE_BYTES);
        this.leaderId = leaderId;
        this.settings = settings;
        // The timer only wakes the event loop. The next fetch reconnects.
        this.retry = env.timers().create("leader reconnect", () -> {});
    }

    /** Sets the leader's address after a registration. A pending backoff ends. */
    void leaderAt(HostPort to) {
        if (channel != null && !to.equals(address)) {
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
        if (channel == null) {
            channel = connector.connect("Broker " + leaderId, requireNonNull(address), this);
        }
        // replica.socket.timeout.ms begins after the time that the leader may wait.
        return channel.send(PeerRequest.of(api, version -> request), settings.timeoutNanos() + waitNanos, handler);
    }

    /** Closes the connection. The handlers of pending requests are called. */
    void close() {
        if (channel != null) {
            channel.close(CloseReason.DONE);
        }
    }

    /** Closes the connection. The next request opens another one without a backoff. */
    void redial() {
        close();
        retry.stop();
    }

    /** Closes the connection if an incomplete response holds memory, and has not grown since the last call. */
    void closeIfStalled() {
        if (channel != null && channel.pollStalled()) {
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
        retry.stop();
    }

    @Override
    public void onConnected() {
        backoffNanos = 0;
    }

    @Override
    public void onUnsupported() {
        pause();
    }

    @Override
    public void onClosed(CloseReason why) {
        channel = null;
        if (address != null) {
            backoffNanos = Math.min(LAST_RECONNECT_NANOS, Math.max(FIRST_RECONNECT_NANOS, 2 * backoffNanos));
            retry.startIn(backoffNanos);
        }
    }
}
