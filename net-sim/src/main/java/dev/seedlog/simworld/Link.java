package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A simulated one-way network link between two hosts. Like a real link, it has sustained slow periods, so latencies are
 * correlated. All connections on the link share its bandwidth. While the link is blocked, data is delayed but not lost,
 * which models TCP retransmission.
 */
final class Link {

    private static final long MILLI = 1_000_000;
    private static final long SHORTEST_PERIOD_NANOS = 5 * MILLI;
    private static final long LONGEST_PERIOD_NANOS = 2_000 * MILLI;
    private static final int SLOW_FACTOR = 10;
    private static final long LOOPBACK_NANOS = 20_000;
    /** Linux's minimum and maximum retransmission timeouts. */
    private static final long MIN_RTO_NANOS = 200 * MILLI;
    private static final long MAX_RTO_NANOS = 120_000 * MILLI;

    private final SimContext context;
    private final RandomSource random;
    private final boolean loopback;
    private final List<Held> held = new ArrayList<>();
    /** The senders whose data is held even while the link is not blocked. */
    private final Set<Endpoint> stalled = new LinkedHashSet<>();
    private long minLatencyNanos;
    private long maxLatencyNanos;
    private boolean slow;
    private long periodEnd;
    private long busyUntil;
    private boolean blocked;
    private boolean backsOff;
    private Hits.Kind blockedBy = Hits.Kind.PARTITIONED;
    private int timedBlocks;
    private int heals;
    private long latencyFactor = 1;
    private long bandwidthDivisor = 1;

    private record Held(Endpoint sender, long bytes, Runnable arrival, long sentNanos) {
    }

    Link(SimContext context, SimHost from, SimHost to) {
        this.context = context;
        this.random = context.stream("link/" + from.host() + "/" + to.host());
        this.loopback = from == to;
        this.minLatencyNanos = loopback ? LOOPBACK_NANOS : context.options().network().minLatencyNanos();
        this.maxLatencyNanos = loopback ? LOOPBACK_NANOS : context.options().network().maxLatencyNanos();
    }

    boolean blocked() {
        return blocked || timedBlocks > 0;
    }

    /** Whether the link is blocked. Counts the effect. */
    boolean hitsBlock() {
        if (blocked()) {
            context.hits().hit(blockedBy);
            return true;
        }
        return false;
    }

    void setLatency(long minNanos, long maxNanos) {
        minLatencyNanos = minNanos;
        maxLatencyNanos = maxNanos;
    }

    void block() {
        blocked = true;
        blockedBy = Hits.Kind.PARTITIONED;
    }

    /** Blocks the link until {@link #unblockTimed} with the returned number, independently of other faults. */
    int blockTimed(Hits.Kind why) {
        timedBlocks++;
        blockedBy = why;
        return heals;
    }

    void unblockTimed(int number) {
        if (number == heals) {
            timedBlocks--;
            carryHeld();
        }
    }

    /** Holds the data of some connections until {@link #resume}. */
    void stall(List<Endpoint> senders) {
        stalled.addAll(senders);
    }

    void resume() {
        stalled.clear();
        carryHeld();
    }

    /** Ends all faults. */
    void heal() {
        heals++;
        stalled.clear();
        timedBlocks = 0;
        degrade(1, 1);
        unblock();
    }

    /** Unblocks the link, and sends the waiting data. */
    void unblock() {
        blocked = false;
        carryHeld();
    }

    /** Makes the link slower and narrower by these factors; 1 is normal. */
    void degrade(long latency, long bandwidth) {
        latencyFactor = latency;
        bandwidthDivisor = bandwidth;
    }

    private void carryHeld() {
        if (blocked()) {
            return;
        }
        List<Held> waiting = new ArrayList<>(held);
        held.clear();
        Set<Endpoint> senders = new LinkedHashSet<>();
        for (Held each : waiting) {
            if (backsOff && senders.add(each.sender)) {
                each.sender.inOrder(nextRetransmission(each.sentNanos));
            }
            carry(each.sender, each.bytes, each.arrival);
        }
        backsOff = false;
    }

    /** When the link is next unblocked, each connection's data waits for its next retransmission. */
    void backOff() {
        backsOff = true;
    }

    private long nextRetransmission(long sentNanos) {
        long time = sentNanos;
        for (long rto = MIN_RTO_NANOS; time < context.nowNanos(); rto = Math.min(2 * rto, MAX_RTO_NANOS)) {
            time += rto;
        }
        return time;
    }

    /** Schedules an arrival, after everything that the same end of the connection has sent before. */
    void carry(Endpoint sender, long bytes, Runnable arrival) {
        if (hitsBlock() || stalled.contains(sender)) {
            held.add(new Held(sender, bytes, arrival, context.nowNanos()));
            return;
        }
        long now = context.nowNanos();
        long start = Math.max(now, busyUntil);
        if (!loopback) {
            busyUntil = start + bytes * bandwidthDivisor * MILLI / context.options().network().bytesPerMilli();
        }
        if (latencyFactor > 1 || bandwidthDivisor > 1) {
            context.hits().hit(Hits.Kind.DEGRADED);
        }
        long arrivesAt = sender.inOrder(Math.max(start, busyUntil) + latency(now));
        context.queue().at(arrivesAt, arrival);
    }

    private long latency(long now) {
        if (now >= periodEnd) {
            slow = !loopback && RandomValues.chance(random, context.options().network().slowLinkPermille());
            periodEnd = now + RandomValues.between(random, SHORTEST_PERIOD_NANOS, LONGEST_PERIOD_NANOS);
        }
        long latency = RandomValues.between(random, minLatencyNanos, maxLatencyNanos);
        if (slow) {
            context.hits().hit(Hits.Kind.SLOW_PERIOD);
        }
        return latencyFactor * (slow ? SLOW_FACTOR * latency : latency);
    }
}
