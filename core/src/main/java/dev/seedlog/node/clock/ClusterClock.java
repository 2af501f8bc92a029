package dev.seedlog.node.clock;

import dev.seedlog.base.DurationText;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import java.util.Optional;

/**
 * Prevents one wrong wall clock from deleting data or stopping retention, by following the median of the nodes' clocks.
 * Of three or more clocks, one wrong clock is never the median. Of two clocks, the earlier counts.
 *
 * <p>There are two medians. {@link #expiryMillis} leaves out the forward jumps that each node's {@link ExpiryClock} is
 * ignoring, which protects a single node, and clocks that jump together. {@link #clusterMillis} includes those jumps,
 * because a time that was stored without a jump would look too old once the jump is accepted.
 *
 * <p>For example, if node 1 starts 30 days ahead of nodes 2 and 3, both medians on node 1 are the later of the other
 * two clocks. A node whose clock is within {@link #TOLERANCE_MS} of the median uses its own clock, so network delays do
 * not affect the timestamps of a healthy cluster.
 *
 * <p>Each event loop has its own instance, which {@link ClockMonitor} keeps up to date.
 */
public final class ClusterClock implements Clock {

    /** The largest difference at which two clocks agree. */
    public static final long TOLERANCE_MS = 60_000;

    private final Clock local;
    private PeerTimes peers = PeerTimes.UNKNOWN;

    /** @param local this node's clock, which may be ignoring jumps */
    public ClusterClock(Clock local) {
        this.local = local;
    }

    /** Returns the environment with this clock. */
    public ShardEnv addTo(ShardEnv env) {
        return new ShardEnv(this, env.timers(), env.random(), env.network(), env.disk(), env.shards(), env.faults(),
                env.probes());
    }

    /** Replaces what is known about the other nodes' clocks. */
    public void follow(PeerTimes times) {
        peers = times;
    }

    /** Explains to an operator why a node does not use its wall clock for expiration; empty if it does. */
    public static Optional<String> describeDeviation(Clock clock) {
        long leadMs = clock.epochMillis() - clock.clusterMillis();
        if (leadMs != 0) {
            return Optional.of(describeLead(leadMs));
        }
        long ignoredMs = Math.min(clock.ignoredJumpMs(), clock.epochMillis() - clock.expiryMillis());
        return ignoredMs > 0 ? Optional.of(ExpiryClock.describeIgnored(ignoredMs)) : Optional.empty();
    }

    static String describeLead(long leadMs) {
        return "The wall clock is " + DurationText.describe(Math.abs(leadMs)) + (leadMs > 0 ? " ahead of" : " behind")
                + " the median of the cluster's clocks, so retention and expiration use the median. Synchronize the"
                + " clocks of all nodes.";
    }

    @Override
    public long clusterMillis() {
        return median(local.epochMillis(), peers.wall());
    }

    @Override
    public long expiryMillis() {
        return peers.isWaiting() ? NOTHING_EXPIRES : median(local.expiryMillis(), peers.expiry());
    }

    private long median(long ownMs, PeerTimes.Range range) {
        long monotonicMs = Nanos.toMillis(local.nanoTime());
        long medianMs = monotonicMs + range.median(ownMs - monotonicMs);
        return Math.abs(medianMs - ownMs) <= TOLERANCE_MS ? ownMs : medianMs;
    }

    @Override
    public long ignoredJumpMs() {
        return local.ignoredJumpMs();
    }

    @Override
    public long epochMillis() {
        return local.epochMillis();
    }

    @Override
    public long nanoTime() {
        return local.nanoTime();
    }

    @Override
    public long workNanos() {
        return local.workNanos();
    }
}
