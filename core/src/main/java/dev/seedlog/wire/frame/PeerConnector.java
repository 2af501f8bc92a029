package dev.seedlog.wire.frame;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.ShardEnv;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens {@link PeerChannel}s on behalf of one component. The connector outlives its channels and remembers their
 * warnings, so that reconnecting does not log the same warning again.
 */
public final class PeerConnector {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnector.class);

    private final ShardEnv env;
    private final FrameBuffers buffers;
    private final String clientId;
    private final int largestResponseBytes;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);

    /**
     * @param clientId the client id in request headers
     */
    public PeerConnector(ShardEnv env, FrameBuffers buffers, String clientId, int largestResponseBytes) {
        this.env = env;
        this.buffers = buffers;
        this.clientId = clientId;
        this.largestResponseBytes = largestResponseBytes;
    }

    /**
     * Opens a connection.
     *
     * @param peer the subject of a sentence about the node, such as "Broker 2"
     */
    public PeerChannel connect(String peer, HostPort to, ChannelListener listener) {
        return new PeerChannel(env, peer + " at " + to, warnings, listener,
                ends -> new RequestChannel(env, buffers, to, clientId, largestResponseBytes, ends));
    }
}
