package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Spreads partitions evenly across members. In order of priority, it balances the partition counts, minimizes ownership
 * changes, and places partitions with a member in the same rack as a replica.
 *
 * <p>A greedy pass produces a complete assignment, and {@link ChainOptimizer} then searches for the optimum. Both
 * phases do a bounded amount of work, so the result may be suboptimal for a large group that has racks or differing
 * subscriptions. If all subscriptions are equal, the result without racks is always optimal, and rack awareness never
 * makes that result less balanced or less sticky.
 */
public final class UniformAssignor implements Assignor {
    private static final long BASE_REBALANCE_STEPS = 2_000_000;
    private static final long REBALANCE_STEPS_PER_PARTITION = 20;
    /** In a larger group, a search with racks would exhaust its budget for a few partitions. */
    private static final int MAX_PARTITIONS_FOR_RACK_SEARCH = 20_000;

    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public List<Assignment<Uuid>> assign(GroupSpec spec) {
        GroupIndex group = new GroupIndex(spec);
        Ownership ownership = new Ownership(group);
        if (group.partitionCount() > 0) {
            assign(group, ownership, new Racks(group));
        }
        return ownership.targets();
    }

    private static void assign(GroupIndex group, Ownership ownership, Racks racks) {
        boolean hasOneCohort = group.cohorts().size() == 1;
        WorkBudget budget = hasOneCohort ? WorkBudget.unlimited()
                : new WorkBudget(BASE_REBALANCE_STEPS + REBALANCE_STEPS_PER_PARTITION * group.partitionCount());
        GreedyBalancer balancer = new GreedyBalancer(group, ownership, racks);
        balancer.assignUnowned();
        balancer.rebalance(budget);
        boolean isBalanced = hasOneCohort || optimize(group, ownership, null);
        if (racks.isUsed()) {
            exchangeMovedPartitions(group, ownership, racks);
            if (group.partitionCount() <= MAX_PARTITIONS_FOR_RACK_SEARCH) {
                optimize(group, ownership, racks);
            }
        }
        if (!isBalanced) {
            // An unfinished search can leave a partition that a single move would balance.
            balancer.rebalance(budget);
        }
    }

    private static boolean optimize(GroupIndex group, Ownership ownership, @Nullable Racks racks) {
        return new ChainOptimizer(group, ownership, racks, new WorkBudget(ChainOptimizer.MAX_STEPS)).optimize();
    }

    /** Partitions that move anyway can go to any member of a cohort, as long as each member gets as many as before. */
    private static void exchangeMovedPartitions(GroupIndex group, Ownership ownership, Racks racks) {
        List<IntArrayList> movedByCohort = group.cohorts().stream().map(cohort -> new IntArrayList()).toList();
        for (int partition = 0; partition < group.partitionCount(); partition++) {
            if (ownership.hasMoved(partition)) {
                movedByCohort.get(group.cohortOf(ownership.owner(partition))).addInt(partition);
            }
        }
        for (IntArrayList moved : movedByCohort) {
            int[] slots = new int[moved.size()];
            Arrays.setAll(slots, i -> ownership.owner(moved.getInt(i)));
            int[] members = racks.pair(slots, i -> racks.ofReplicas(moved.getInt(i)));
            for (int i = 0; i < members.length; i++) {
                ownership.assign(moved.getInt(i), members[i]);
            }
        }
    }
}
