package dev.seedlog.forwarding;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.PeerVersions;
import java.util.function.Consumer;

/**
 * A node's channels to the active controller. Each kind of traffic has its own channel to avoid head-of-line blocking:
 * for example, creating a large topic must not delay broker heartbeats.
 */
public final class ControllerChannels {

    private static final long FRAME_BYTES = 8L * 1024 * 1024;
    /** The time limit for a response. A controller that cannot commit for so long has lost its epoch. */
    private static final long ATTEMPT_NANOS = Nanos.ofSeconds(10);
    /** The number of attempts within a broker's session timeout. */
    private static final int ATTEMPTS_PER_SESSION = 4;

    private final int nodeId;
    private final FrameBuffers buffers;
    private final ChannelMetrics lifecycleMetrics;
    private final ChannelMetrics requestMetrics;
    private final ChannelMetrics partitionMetrics;
    private final ControllerChannel lifecycle;
    private final ForwardingChannels requests;
    private final ControllerChannel partitions;

    /**
     * @param sessionTimeoutMs {@code broker.session.timeout.ms}
     */
    public ControllerChannels(ShardEnv env, int nodeId, ControllerLocation location, long sessionTimeoutMs,
            RequestScheduler scheduler) {
        this.nodeId = nodeId;
        this.buffers = new FrameBuffers(FRAME_BYTES, env.timers());
        this.lifecycleMetrics = new ChannelMetrics(env.clock()::nanoTime);
        this.requestMetrics = new ChannelMetrics(env.clock()::nanoTime);
        this.partitionMetrics = new ChannelMetrics(env.clock()::nanoTime);
        long sessionNanos = Nanos.ofMillis(sessionTimeoutMs);
        this.lifecycle = new ControllerChannel(env, buffers, "node-" + nodeId + "-lifecycle", location,
                Math.min(ATTEMPT_NANOS, Math.max(1, sessionNanos / ATTEMPTS_PER_SESSION)), lifecycleMetrics, scheduler);
        this.requests = new ForwardingChannels(number -> new ControllerChannel(env, buffers,
                "node-" + nodeId + "-requests-" + number, location, ATTEMPT_NANOS, requestMetrics, scheduler));
        this.partitions = new ControllerChannel(env, buffers, "node-" + nodeId + "-partitions", location,
                ATTEMPT_NANOS, partitionMetrics, scheduler);
    }

    /** The channel for registrations and heartbeats. */
    public ControllerGateway lifecycle() {
        return lifecycle;
    }

    /** Adds a callback for the loss of the connection for heartbeats. */
    public void whenLifecycleLost(Runnable action) {
        lifecycle.whenLost(action);
    }

    /** Sets a callback that gets the versions of the active controller with each heartbeat. */
    public void whenVersionsKnown(Consumer<PeerVersions> action) {
        lifecycle.whenVersionsKnown(action);
    }

    /** The channel for clients' requests and automatic topic creation. */
    public ControllerGateway requests() {
        return requests;
    }

    /** The channel for requests of partition leaders. */
    public ControllerGateway partitions() {
        return partitions;
    }

    /** Retries pending requests immediately, because the active controller has changed. */
    public void locationChanged() {
        lifecycle.locationChanged();
        requests.locationChanged();
        partitions.locationChanged();
    }

    /** Reports the connections, and the requests of clients. */
    public void report(MetricReport report) {
        lifecycleMetrics.reportConnections(report, "heartbeat-metrics", nodeId);
        requestMetrics.reportConnections(report, "forwarding-metrics", nodeId);
        partitionMetrics.reportConnections(report, "alter-partition-metrics", nodeId);
        requestMetrics.reportRequests(report, requests.outstanding());
    }

    /** Releases received buffers. */
    public void endTurn() {
        buffers.endTurn();
    }

    /** Closes all channels. Pending requests fail. */
    public void close() {
        lifecycle.close();
        requests.close();
        partitions.close();
    }
}
