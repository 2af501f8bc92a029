package dev.seedlog.group.consumer.assignor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Improves a complete assignment by finding chains of transfers, in which each member hands one partition to the next
 * member.
 *
 * <p>The assignment is modeled as a minimum-cost flow. Uneven load has the highest cost, followed by partitions that
 * change owner, and then partitions with no replica in their owner's rack. Bellman-Ford searches for a chain or cycle
 * of members that lowers the total cost. If there is none, the assignment is optimal (cycle canceling; Ahuja, Magnanti
 * and Orlin, Network Flows, sections 9.6 and 14.4).
 */
final class ChainOptimizer {
    /** The largest budget. It also bounds the length of a chain, so no sum of lower costs reaches a higher one. */
    static final int MAX_STEPS = 1 << 19;

    private static final long CROSS_RACK_COST = 1;
    private static final long MOVE_COST = 2 * CROSS_RACK_COST * MAX_STEPS;
    private static final long LOAD_COST = 2 * MOVE_COST * MAX_STEPS;

    private final GroupIndex group;
    private final Ownership ownership;
    private final @Nullable Racks racks;
    private final WorkBudget budget;
    private final List<List<Pool>> poolsByCohort = new ArrayList<>();
    /** For each member, the lowest known cost of a chain after which it has a partition to pass on. */
    private final long[] costs;
    /** For each member, the partition that it gets in that chain, or none if the chain starts at that member. */
    private final int[] received;
    /** The lowest cost at which a partition of each topic was offered. */
    private final long[] topicCosts;
    /** The members whose cost fell since they last offered their partitions. */
    private final BitSet pending = new BitSet();

    /** Members with the same subscription and rack. Receiving a new partition costs the same for all of them. */
    private static final class Pool {
        final IntArrayList members = new IntArrayList();
        long cost;
    }

    /**
     * @param racks null to ignore racks
     */
    ChainOptimizer(GroupIndex group, Ownership ownership, @Nullable Racks racks, WorkBudget budget) {
        this.group = group;
        this.ownership = ownership;
        this.racks = racks;
        this.budget = budget;
        costs = new long[group.memberCount()];
        received = new int[group.memberCount()];
        topicCosts = new long[group.topicCount()];
        for (Cohort cohort : group.cohorts()) {
            Map<@Nullable String, Pool> pools = new LinkedHashMap<>();
            for (int member : cohort.members()) {
                pools.computeIfAbsent(racks == null ? null : racks.of(member), key -> new Pool()).members
                        .addInt(member);
            }
            poolsByCohort.add(List.copyOf(pools.values()));
        }
    }

    /** Returns true if the assignment is optimal, and false if the budget was exhausted before. */
    boolean optimize() {
        while (true) {
            budget.spend(group.partitionCount() + group.memberCount() + group.topicCount());
            if (budget.isExhausted()) {
                return false;
            }
            int last = search();
            if (last == GroupIndex.NONE) {
                return !budget.isExhausted();
            }
            moveAlongChain(last);
        }
    }

    /** Returns a member of a cycle that lowers the cost, or the last member of such a chain, or none. */
    private int search() {
        Ownership.ByOwner byOwner = ownership.byOwner(member -> true);
        Arrays.setAll(costs, member -> -LOAD_COST * (ownership.load(member) - 1));
        Arrays.fill(received, GroupIndex.NONE);
        Arrays.fill(topicCosts, Long.MAX_VALUE);
        poolsByCohort.forEach(pools -> pools.forEach(pool -> pool.cost = Long.MAX_VALUE));
        pending.set(0, costs.length);
        while (!pending.isEmpty() && !budget.isExhausted()) {
            for (int member = pending.nextSetBit(0); member >= 0; member = pending.nextSetBit(member + 1)) {
                pending.clear(member);
                int end = byOwner.starts()[member + 1];
                for (int i = byOwner.starts()[member]; i < end && !budget.isExhausted(); i++) {
                    offer(byOwner.partitions()[i], member);
                }
            }
            int inCycle = findCycle();
            if (inCycle != GroupIndex.NONE) {
                return inCycle;
            }
        }
        return budget.isExhausted() ? GroupIndex.NONE : endOfBestChain();
    }

    /** Extends the chain that ends at an owner to all subscribers of its partition. */
    private void offer(int partition, int owner) {
        budget.spend(1);
        long cost = costs[owner] - crossRackCost(partition, owner);
        int previous = ownership.previousOwner(partition);
        if (previous == owner) {
            cost += MOVE_COST;
        } else if (previous != GroupIndex.NONE) {
            relax(previous, partition, cost - MOVE_COST + crossRackCost(partition, previous));
        }
        int topic = group.topicOf(partition);
        if (racks == null && cost >= topicCosts[topic]) {
            return;
        }
        topicCosts[topic] = cost;
        for (int cohort : group.cohortsOf(topic)) {
            for (Pool pool : poolsByCohort.get(cohort)) {
                relax(pool, partition, cost + crossRackCost(partition, pool.members.getInt(0)));
            }
        }
    }

    private long crossRackCost(int partition, int member) {
        return racks == null || racks.isLocal(partition, member) ? 0 : CROSS_RACK_COST;
    }

    private void relax(Pool pool, int partition, long cost) {
        budget.spend(1);
        if (cost < pool.cost) {
            pool.cost = cost;
            budget.spend(pool.members.size());
            for (int i = 0; i < pool.members.size(); i++) {
                relax(pool.members.getInt(i), partition, cost);
            }
        }
    }

    private void relax(int member, int partition, long cost) {
        if (cost < costs[member]) {
            costs[member] = cost;
            received[member] = partition;
            pending.set(member);
        }
    }

    private int findCycle() {
        budget.spend(costs.length);
        int[] visitedFrom = GroupIndex.noneFor(costs.length);
        for (int start = 0; start < costs.length; start++) {
            int member = start;
            while (visitedFrom[member] == GroupIndex.NONE && received[member] != GroupIndex.NONE) {
                visitedFrom[member] = start;
                member = ownership.owner(received[member]);
            }
            if (visitedFrom[member] == start) {
                return member;
            }
        }
        return GroupIndex.NONE;
    }

    private int endOfBestChain() {
        int best = GroupIndex.NONE;
        long bestCost = 0;
        for (int member = 0; member < costs.length; member++) {
            long cost = costs[member] + LOAD_COST * ownership.load(member);
            if (cost < bestCost) {
                best = member;
                bestCost = cost;
            }
        }
        return best;
    }

    private void moveAlongChain(int last) {
        int member = last;
        do {
            int partition = received[member];
            int donor = ownership.owner(partition);
            ownership.assign(partition, member);
            member = donor;
        } while (member != last && received[member] != GroupIndex.NONE);
    }
}
