package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimWorld;

/**
 * Tracks the largest difference seen between the nodes' wall clocks. This bounds how much a node may overestimate the
 * age of a timestamp.
 */
public final class ClockSkew {

    private final SimWorld world;
    private final ServerCluster cluster;
    private long minLeadMs = Long.MAX_VALUE;
    private long maxLeadMs = Long.MIN_VALUE;

    public ClockSkew(SimWorld world, ServerCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Reads all clocks. A drift is steady, so the times of changes and of questions are enough. */
    public void sample() {
        for (ServerNode server : cluster.nodes()) {
            long leadMs = server.node().clock().epochMillis() - Nanos.toMillis(world.nowNanos());
            minLeadMs = Math.min(minLeadMs, leadMs);
            maxLeadMs = Math.max(maxLeadMs, leadMs);
        }
    }

    /** The latest time that any clock can have shown. */
    public long maxClockMs() {
        sample();
        return Nanos.toMillis(world.nowNanos()) + maxLeadMs;
    }

    /** The latest virtual time, in milliseconds, that may seem so long ago to a node. */
    public long timeOfAge(long ageMs) {
        sample();
        return Nanos.toMillis(world.nowNanos()) + maxLeadMs - minLeadMs - ageMs;
    }
}
