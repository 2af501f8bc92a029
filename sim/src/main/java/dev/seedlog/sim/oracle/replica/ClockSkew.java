package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.Nanos;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.node.clock.ExpiryClock;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimClock;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the largest difference seen between the nodes' wall clocks. This bounds how much a node may overestimate the
 * age of a timestamp. Transient clock errors do not count, because nodes must ignore them.
 *
 * <p>A node uses its own clock unless that clock is far from the median. Otherwise the node uses readings of the other
 * clocks, which are delayed by the network, and which advance with the node's possibly drifting monotonic clock.
 */
public final class ClockSkew {

    /** How far the readings on a connected node may trail the clocks from which they were taken. */
    private static final long READING_DELAY_MS = 2_000;

    private final SimWorld world;
    private final ServerCluster cluster;
    private final Map<SimNode, Setbacks> setbacks = new HashMap<>();
    private long minLeadMs = Long.MAX_VALUE;
    private long maxLeadMs = Long.MIN_VALUE;
    private long minTransientErrorMs;
    private long maxTransientErrorMs;

    /** Adds up the backward movements of one wall clock. */
    private static final class Setbacks {
        private long leadMs = Long.MIN_VALUE;
        private long totalMs;

        void sample(long newLeadMs) {
            // Rounding lowers a steady lead by up to a millisecond.
            if (newLeadMs + 1 < leadMs) {
                totalMs += leadMs - newLeadMs;
                leadMs = newLeadMs;
            } else {
                leadMs = Math.max(leadMs, newLeadMs);
            }
        }
    }

    public ClockSkew(SimWorld world, ServerCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Reads all clocks. A drift is steady, so the times of changes and of questions are enough. */
    public void sample() {
        for (ServerNode server : cluster.nodes()) {
            SimClock clock = server.node().clock();
            long leadMs = clock.epochMillis() - clock.transientErrorMillis() - Nanos.toMillis(world.nowNanos());
            minTransientErrorMs = Math.min(minTransientErrorMs, clock.transientErrorMillis());
            maxTransientErrorMs = Math.max(maxTransientErrorMs, clock.transientErrorMillis());
            setbacksOf(server.node()).sample(leadMs);
            minLeadMs = Math.min(minLeadMs, leadMs);
            maxLeadMs = Math.max(maxLeadMs, leadMs);
        }
    }

    private Setbacks setbacksOf(SimNode node) {
        return setbacks.computeIfAbsent(node, unseen -> new Setbacks());
    }

    /** The latest timestamp that any node can have written. */
    public long maxTimestampMs() {
        return maxClockMs() + maxTransientErrorMs;
    }

    /** The latest time by which a node may delete now. */
    long maxExpiryMs(SimNode node) {
        long maxClockMs = maxClockMs();
        boolean usesOwnClock = node.clock().transientErrorMillis() == 0 && !hasLargeSkew();
        return usesOwnClock ? node.clock().epochMillis() : maxClockMs;
    }

    /**
     * The earliest time by which a node must delete now, unless it has just started. The node may be ignoring a large
     * forward jump of its clock, while it follows the smaller backward jumps. The same is true of the other nodes.
     */
    public long minExpiryMs(SimNode node) {
        sample();
        // A clock that started behind ignores its correction. Of two clocks, the earlier counts.
        if (minTransientErrorMs < 0 && cluster.nodes().stream().filter(ServerNode::isServing).count() < 3) {
            return 0;
        }
        long setbackMs = mayUseReadings() ? maxSetbackMs() : setbacksOf(node).totalMs;
        long minClockMs = Nanos.toMillis(world.nowNanos()) + minLeadMs - setbackMs;
        long clockMs = node.clock().epochMillis();
        boolean usesOwnClock = minTransientErrorMs == 0 && clockMs - minClockMs < ExpiryClock.MAX_TRUSTED_JUMP_MS;
        return usesOwnClock ? clockMs : minClockMs - READING_DELAY_MS;
    }

    /** The latest time that any clock or reading can have shown, apart from transient errors. */
    public long maxClockMs() {
        sample();
        return Nanos.toMillis(world.nowNanos()) + maxLeadMs + maxReadingDriftMs();
    }

    /** The latest virtual time, in milliseconds, that may seem so long ago to a node. */
    public long timeOfAge(long ageMs) {
        sample();
        long delayMs = mayUseReadings() ? READING_DELAY_MS : 0;
        return maxClockMs() - minLeadMs + delayMs - ageMs;
    }

    /** A reading drifts no further than the clock of the node that keeps it. Each hop rounds to milliseconds. */
    private long maxReadingDriftMs() {
        return mayUseReadings() ? Math.min(maxLeadMs - minLeadMs, ClusterClock.TOLERANCE_MS) + 4
                : 0;
    }

    private long maxSetbackMs() {
        return cluster.nodes().stream().mapToLong(server -> setbacksOf(server.node()).totalMs).max().orElse(0);
    }

    private boolean hasLargeSkew() {
        return maxLeadMs - minLeadMs > ClusterClock.TOLERANCE_MS - READING_DELAY_MS;
    }

    private boolean mayUseReadings() {
        return hasLargeSkew() || minTransientErrorMs < 0 || maxTransientErrorMs > 0;
    }
}
