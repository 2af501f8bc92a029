package dev.seedlog.simworld;

import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.HostEvent.LinkFault.Effect;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.Trace;
import dev.seedlog.simworld.engine.WorldObserver;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Injects network faults between simulated nodes. Packet loss appears only as delay: a blocked link holds all data
 * until it is unblocked. A connection can also be reset, break because a process dies, or become half-open.
 */
public final class SimNetwork {

    private static final long NANOS_PER_MS = 1_000_000;

    private final SimContext context;
    private final List<SimNode> nodes;
    private final TcpNetwork tcp;

    /** A network that works. {@code nodes} are those of the world, including later ones. */
    SimNetwork(SimContext context, TcpNetwork tcp, List<SimNode> nodes) {
        this.context = context;
        this.tcp = tcp;
        this.nodes = nodes;
    }

    /** Blocks one direction. */
    public void block(SimNode from, SimNode to) {
        note(from, to, 1);
        link(from, to).block();
    }

    /** Unblocks one direction. */
    public void unblock(SimNode from, SimNode to) {
        note(from, to, 0);
        link(from, to).unblock();
    }

    /** Blocks one direction for a time, independently of other faults. */
    public void clog(SimNode from, SimNode to, long nanos) {
        report(List.of(from), Effect.BLOCKED_TO, List.of(to), nanos);
        blockFor(from, to, nanos, Hits.Kind.CLOGGED);
    }

    /** Blocks the direction from one side to the other for a time. */
    public void partitionOneWay(Collection<SimNode> from, Collection<SimNode> to, long nanos) {
        report(from, Effect.BLOCKED_TO, to, nanos);
        eachPair(from, to, (node, other) -> blockFor(node, other, nanos, Hits.Kind.ONE_WAY));
    }

    /** Partitions two sides for a time. */
    public void partitionFor(Collection<SimNode> side, Collection<SimNode> otherSide, long nanos) {
        report(side, Effect.CUT_WITH, otherSide, nanos);
        eachPair(side, otherSide, (node, other) -> {
            blockFor(node, other, nanos, Hits.Kind.PARTITIONED);
            blockFor(other, node, nanos, Hits.Kind.PARTITIONED);
        });
    }

    /**
     * Like {@link #partitionFor}, with TCP's exponential retransmission backoff. New connections work as soon as the
     * partition heals, but existing connections can stay silent for as long again as the partition lasted.
     */
    public void partitionWithBackoff(Collection<SimNode> side, Collection<SimNode> otherSide, long nanos) {
        partitionFor(side, otherSide, nanos);
        eachPair(side, otherSide, (node, other) -> {
            link(node, other).backOff();
            link(other, node).backOff();
        });
    }

    /** For a time, each DNS lookup by a node takes {@code delayNanos}, and then fails or succeeds. */
    public void disruptDns(SimNode node, long delayNanos, boolean fails, long nanos) {
        reportDns(node, "DNS lookups " + (fails ? "fail" : "succeed") + " after " + delayNanos / NANOS_PER_MS
                + " ms, for " + nanos / NANOS_PER_MS + " ms");
        tcp.dns().disrupt(node.host(), delayNanos, fails, nanos);
    }

    /** Gives a host a new address, which DNS returns after {@code lagNanos}. The host's connections go silent. */
    public void changeAddress(SimNode node, long lagNanos) {
        reportDns(node, "new address, which DNS returns after " + lagNanos / NANOS_PER_MS + " ms");
        tcp.dns().changeAddress(node.host(), lagNanos);
        silenceAll(List.of(node));
    }

    /** Gives two hosts each other's address, which DNS returns after {@code lagNanos}. Their connections go silent. */
    public void swapAddresses(SimNode node, SimNode other, long lagNanos) {
        reportDns(node, "swaps addresses with " + other.host() + "; DNS is updated after " + lagNanos / NANOS_PER_MS
                + " ms");
        tcp.dns().swapAddresses(node.host(), other.host(), lagNanos);
        silenceAll(List.of(node, other));
    }

    private void silenceAll(List<SimNode> hosts) {
        eachPair(hosts, nodes,
                (one, other) -> tcp.between(one.machine(), other.machine()).forEach(Endpoint::silence));
    }

    /** Puts an address that never responds first in a host's DNS records. */
    public void addDeadAddress(SimNode node) {
        reportDns(node, "DNS returns an additional address that does not respond");
        tcp.dns().addDeadAddress(node.host());
    }

    private void reportDns(SimNode node, String summary) {
        note(node, node, 9);
        context.observer().onEvent(node.name(), new HostEvent.DnsFault(summary));
    }

    private void blockFor(SimNode from, SimNode to, long nanos, Hits.Kind why) {
        note(from, to, 6);
        Link link = link(from, to);
        int number = link.blockTimed(why);
        context.in(nanos, () -> {
            note(from, to, 7);
            link.unblockTimed(number);
        });
    }

    /** Makes one direction slower and narrower for a time. */
    public void degrade(SimNode from, SimNode to, long latencyFactor, long bandwidthDivisor, long nanos) {
        report(List.of(from), Effect.SLOW_TO, List.of(to), nanos);
        note(from, to, 8);
        Link link = link(from, to);
        link.degrade(latencyFactor, bandwidthDivisor);
        context.in(nanos, () -> link.degrade(1, 1));
    }

    /** Partitions two sides. */
    public void partition(Collection<SimNode> side, Collection<SimNode> otherSide) {
        report(side, Effect.CUT_WITH, otherSide, 0);
        eachPair(side, otherSide, (node, other) -> {
            block(node, other);
            block(other, node);
        });
    }

    private static void eachPair(Collection<SimNode> side, Collection<SimNode> otherSide,
            BiConsumer<SimNode, SimNode> action) {
        for (SimNode node : side) {
            for (SimNode other : otherSide) {
                if (node.machine() != other.machine()) {
                    action.accept(node, other);
                }
            }
        }
    }

    /** Partitions a node from all others. */
    public void isolate(SimNode node) {
        partition(List.of(node), nodes);
    }

    /** Unblocks all links, and ends all DNS faults. */
    public void heal() {
        context.observer().onEvent(WorldObserver.NETWORK, new HostEvent.LinksHealed());
        context.trace().note(Trace.Kind.LINK, 0, 0, -1, 0);
        tcp.links().forEach(Link::heal);
        tcp.dns().heal();
    }

    /** Sets the latency of one direction. */
    public void setLatency(SimNode from, SimNode to, long minNanos, long maxNanos) {
        link(from, to).setLatency(minNanos, maxNanos);
    }

    /** Whether two nodes have an open connection. */
    public boolean areConnected(SimNode one, SimNode other) {
        return !tcp.between(one.machine(), other.machine()).isEmpty();
    }

    /** Resets all connections between two nodes. */
    public void reset(SimNode one, SimNode other) {
        note(one, other, 2);
        report(List.of(one), Effect.RESET_WITH, List.of(other), 0);
        tcp.between(one.machine(), other.machine()).forEach(Endpoint::reset);
    }

    /** Makes all current connections between two nodes half-open. */
    public void silence(SimNode one, SimNode other) {
        note(one, other, 3);
        report(List.of(one), Effect.SILENTLY_DEAD_WITH, List.of(other), 0);
        tcp.between(one.machine(), other.machine()).forEach(Endpoint::silence);
    }

    /**
     * Holds what one node sends to another on their current connections, until {@link #resume}. New connections work,
     * as when one of several routes fails, so a retry can overtake the original request.
     */
    public void stall(SimNode from, SimNode to) {
        note(from, to, 10);
        report(List.of(from), Effect.STALLED_TO, List.of(to), 0);
        link(from, to).stall(tcp.between(from.machine(), to.machine()));
    }

    /** Delivers the data that {@link #stall} has held. */
    public void resume(SimNode from, SimNode to) {
        note(from, to, 11);
        link(from, to).resume();
    }

    /** Makes a host reject new connections, as a firewall does. */
    public void refuseConnects(SimNode node, boolean refuse) {
        note(node, node, refuse ? 4 : 5);
        node.machine().setRefusing(() -> refuse);
    }

    /** Makes a host refuse the new connections that arrive while a condition holds. */
    public void refuseConnectsWhile(SimNode node, BooleanSupplier condition) {
        node.machine().setRefusing(condition);
    }

    private Link link(SimNode from, SimNode to) {
        return tcp.link(from.machine(), to.machine());
    }

    /**
     * Reports a fault.
     *
     * @param nanos its duration; 0 if it is not limited
     */
    private void report(Collection<SimNode> nodes, Effect effect, Collection<SimNode> others, long nanos) {
        HostEvent fault =
                new HostEvent.LinkFault(effect, others.stream().map(SimNode::name).toList(), nanos / NANOS_PER_MS);
        nodes.forEach(node -> context.observer().onEvent(node.name(), fault));
    }

    private void note(SimNode from, SimNode to, long what) {
        context.trace().note(Trace.Kind.LINK, from.index(), 0, to.index(), what);
    }
}
