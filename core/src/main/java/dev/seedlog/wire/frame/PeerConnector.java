package dev.seedlog.wire.frame;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.ShardEnv;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens {@link PeerChannel}s on behalf of one component. The connector outlives its channels and remembers their
 * warnings, so that reconnecting does not log the same warning again.
 */
public final class PeerConnector {
    /** The node id of a bootstrap server. */
    public static final int UNKNOWN_NODE = -1;

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnector.class);

    private final ShardEnv env;
    private final FrameBuffers buffers;
    private final String clientId;
    private final Supplier<@Nullable String> clusterId;
    private final int largestResponseBytes;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);

    /**
     * @param clientId the client id in request headers
     * @param clusterId returns this node's cluster id, or null while it is unknown
     */
    public PeerConnector(ShardEnv env, FrameBuffers buffers, String clientId, Supplier<@Nullable String> clusterId,
            int largestResponseBytes) {
        this.env = env;
        this.buffers = buffers;
        this.clientId = clientId;
        this.clusterId = clusterId;
        this.largestResponseBytes = largestResponseBytes;
    }

    /**
     * Opens a connection.
     *
     * @param peer the subject of a sentence about the node, such as "Broker 2"
     * @param nodeId the expected node id; negative if it is unknown
     */
    public PeerChannel connect(String peer, int nodeId, HostPort to, ChannelListener listener) {
        return new PeerChannel(env, peer + " at " + to, new PeerIdentity(clusterId.get(), nodeId), warnings, listener,
                ends -> new RequestChannel(env, buffers, to, clientId, largestResponseBytes, ends));
    }
}
