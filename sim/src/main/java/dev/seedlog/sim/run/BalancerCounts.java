package dev.seedlog.sim.run;

import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReassignmentReason;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Totals.Count;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts the goals submitted to the replica balancer, the reassignments that the balancer starts, and the brokers that
 * leave or join the cluster.
 */
final class BalancerCounts {

    private final Totals totals;
    private final Set<Integer> removed = new TreeSet<>();

    BalancerCounts(Totals totals) {
        this.totals = totals;
    }

    /** Compares two images of the metadata. */
    void look(MetadataImage before, MetadataImage after) {
        for (int id : before.cluster().brokers().keySet()) {
            if (after.cluster().broker(id) == null && removed.add(id)) {
                totals.add(Count.BROKERS_DECOMMISSIONED, 1);
            }
        }
        after.cluster().brokers().keySet().forEach(id -> count(Count.BROKERS_ADDED, removed.remove(id)));
        BalancerImage was = BalancerImage.of(before);
        BalancerImage is = BalancerImage.of(after);
        if (was.entries() == is.entries()) {
            return;
        }
        count(Count.BALANCES, was.isBalanceRequested() && !is.isBalanceRequested());
        count(Count.AUTOMATIC_BALANCES, !was.balancedBrokers().containsAll(is.balancedBrokers()));
        is.inMaintenance().forEach(id -> count(Count.MAINTENANCES, !was.isInMaintenance(id)));
        Set<TopicPartitionId> running = is.moves().keySet();
        was.moves().forEach((id, move) -> {
            PartitionImage partition = after.topics().partition(id.topicId(), id.partitionId());
            if (partition != null && !running.contains(id)) {
                boolean isDone = partition.replicas().equals(move.to());
                totals.add(isDone ? Count.BALANCER_MOVES : Count.BALANCER_MOVES_ABANDONED, 1);
                count(Count.DEAD_REPLICAS_REPLACED, isDone && move.reason() == ReassignmentReason.EVACUATION
                        && move.removed().stream().noneMatch(
                                broker -> was.isDecommissioning(broker) || after.cluster().isActive(broker)));
            }
        });
    }

    private void count(Count count, boolean hasHappened) {
        totals.add(count, hasHappened ? 1 : 0);
    }
}
