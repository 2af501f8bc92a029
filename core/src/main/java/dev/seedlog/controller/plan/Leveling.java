package dev.seedlog.controller.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Balances one load metric, such as replica count or disk usage, across the brokers that accept replicas. Load is
 * shifted from the most loaded broker to the least loaded broker that can take it. Balancing ends when no load can be
 * shifted between any two brokers whose loads differ significantly.
 */
final class Leveling implements Pass {

    private static final int MAX_STEP_WORK = 10_000;
    /** Narrows the gap between two brokers by one change. */
    @FunctionalInterface
    interface Shift {
        /** Returns false if no change is allowed. */
        boolean tryShift(BrokerModel from, BrokerModel to);
    }

    private final ClusterModel cluster;
    private final ToLongFunction<BrokerModel> quantity;
    private final long minGap;
    private final Shift shift;
    private final Comparator<BrokerModel> order;
    /** The open brokers, least loaded first. A shift changes only two loads, so sorting again is cheap. */
    private final List<BrokerModel> ascending;
    private final long[] quantities;
    private final BitSet exhausted = new BitSet();
    private final BitSet failedPairs = new BitSet();

    /** @param tieBreaker orders brokers with the same quantity */
    Leveling(ClusterModel cluster, ToLongFunction<BrokerModel> quantity, ToLongFunction<BrokerModel> tieBreaker,
            long minGap, Shift shift) {
        this.cluster = cluster;
        this.quantity = quantity;
        this.minGap = minGap;
        this.shift = shift;
        this.quantities = new long[cluster.brokers().size()];
        this.ascending = new ArrayList<>(cluster.open());
        ascending.forEach(this::measure);
        this.order = (one, other) -> {
            int byQuantity = Long.compare(quantities[one.index()], quantities[other.index()]);
            return byQuantity != 0 ? byQuantity
                    : Long.compare(tieBreaker.applyAsLong(one), tieBreaker.applyAsLong(other));
        };
    }

    @Override
    public boolean step() {
        cluster.charge(ascending.size());
        ascending.sort(order);
        int top = ascending.size() - 1;
        while (top >= 0 && exhausted.get(ascending.get(top).index())) {
            top--;
        }
        if (top < 0 || !hasGap(ascending.get(top), ascending.get(0))) {
            return false;
        }
        BrokerModel from = ascending.get(top);
        long workLimit = cluster.work() + MAX_STEP_WORK;
        for (int i = 0; hasGap(from, ascending.get(i)); i++) {
            if (cluster.work() > workLimit) {
                // The next step skips the pairs that have failed.
                return true;
            }
            BrokerModel to = ascending.get(i);
            int pair = from.index() * quantities.length + to.index();
            if (!failedPairs.get(pair) && shift.tryShift(from, to)) {
                measure(from);
                measure(to);
                cluster.changed();
                return true;
            }
            failedPairs.set(pair);
        }
        exhausted.set(from.index());
        return true;
    }

    private boolean hasGap(BrokerModel from, BrokerModel to) {
        return quantities[from.index()] - quantities[to.index()] >= minGap;
    }

    private void measure(BrokerModel broker) {
        quantities[broker.index()] = quantity.applyAsLong(broker);
    }
}
