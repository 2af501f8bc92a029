package dev.seedlog.forwarding;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.PeerRequest;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the cluster id for a new node that is joining a cluster. Sends DescribeCluster (KIP-919) to the configured
 * controllers, one at a time, until a controller responds.
 */
public final class ClusterIdLookup {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdLookup.class);
    private static final byte CONTROLLERS = 2;
    private static final int LARGEST_RESPONSE_BYTES = 1024 * 1024;
    private static final long FRAME_BYTES = 1024 * 1024;
    private static final long NANOS_PER_MS = 1_000_000L;
    private static final long ATTEMPT_NANOS = 2_000 * NANOS_PER_MS;
    private static final long FIRST_RETRY_NANOS = 20 * NANOS_PER_MS;
    private static final long LAST_RETRY_NANOS = 1_000 * NANOS_PER_MS;

    private final PeerConnector connector;
    private final FrameBuffers buffers;
    private final List<HostPort> servers;
    private final String clientId;
    private final Consumer<String> onFound;
    private final Timer retry;
    private long retryNanos = FIRST_RETRY_NANOS;
    private final Map<HostPort, String> problems = new LinkedHashMap<>();
    private int next;
    @LateInit
    private HostPort asking;
    private @Nullable PeerChannel channel;
    private boolean ended;

    /**
     * @param servers the addresses of controllers, at least one
     * @param onFound receives the cluster id, once, in a later event loop iteration
     */
    public ClusterIdLookup(ShardEnv env, List<HostPort> servers, int nodeId, Consumer<String> onFound) {
        this.buffers = new FrameBuffers(FRAME_BYTES, env.timers());
        this.servers = List.copyOf(servers);
        this.clientId = "node-" + nodeId + "-joining";
        this.connector = new PeerConnector(env, buffers, clientId, () -> null, LARGEST_RESPONSE_BYTES);
        this.onFound = onFound;
        this.retry = env.timers().create("cluster id", this::ask);
    }

    /** Starts to ask. */
    public void start() {
        LOG.info("{}: asking {} for the cluster id", clientId, servers);
        ask();
    }

    /** The controllers that have not responded, and the remedy. */
    public String waitingFor() {
        List<String> asked = new ArrayList<>();
        for (HostPort server : servers) {
            asked.add(server + (problems.containsKey(server) ? " (" + problems.get(server) + ")" : ""));
        }
        return "a controller that returns the cluster id; at least one of these addresses must be a running"
                + " controller: "
                + String.join(", ", asked);
    }

    public void stop() {
        ended = true;
        retry.stop();
        if (channel != null) {
            channel.close(CloseReason.DONE);
        }
    }

    /** Releases received buffers. */
    public void endTurn() {
        buffers.endTurn();
    }

    private void ask() {
        HostPort to = servers.get(next++ % servers.size());
        asking = to;
        channel = connector.connect("The controller", PeerConnector.UNKNOWN_NODE, to, new Ends());
        DescribeClusterRequest request = DescribeClusterRequest.builder().endpointType(CONTROLLERS).build();
        if (!channel.send(PeerRequest.of(Api.DESCRIBE_CLUSTER, version -> request), ATTEMPT_NANOS, new Receiver())) {
            channel.close(CloseReason.DONE);
            askLater();
        }
    }

    private void askLater() {
        if (!ended && !retry.armed()) {
            retry.startIn(retryNanos);
            retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
        }
    }

    /** Schedules another attempt when the connection closes, unless the lookup has finished. */
    private final class Ends implements ChannelListener {
        @Override
        public void onConnected() {
            // The request is already queued.
        }

        @Override
        public void onClosed(CloseReason why) {
            if (why != CloseReason.DONE) {
                problems.put(asking, why.toString());
            }
            askLater();
        }
    }

    /** Handles the DescribeCluster response. */
    private final class Receiver implements ResponseHandler {
        @Override
        public void onResponse(WireReader body, short version) {
            DescribeClusterResponse response = DescribeClusterResponse.read(body, version);
            body.requireEnd(Api.DESCRIBE_CLUSTER.toString());
            if (ended) {
                return;
            }
            problems.remove(asking);
            if (response.errorCode() != ErrorCode.NONE.code() || response.endpointType() != CONTROLLERS) {
                problems.put(asking, "not a controller: " + ErrorCode.forCode(response.errorCode()));
                LOG.warn("{}: the controller returned an error: {}", clientId, ErrorCode.forCode(response.errorCode()));
                requireNonNull(channel).close(CloseReason.DONE);
                return;
            }
            stop();
            onFound.accept(response.clusterId());
        }

        @Override
        public void onUnsupported(String problem) {
            problems.put(asking, problem);
            requireNonNull(channel).close(CloseReason.DONE);
        }

        @Override
        public void onLost(CloseReason why) {
            LOG.debug("{}: no response: {}", clientId, why);
        }
    }
}
