package dev.seedlog.controller.plan;

import dev.seedlog.metadata.ReassignmentReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Balances disk usage across the brokers that accept replicas, without unbalancing their replica counts. This usually
 * means swapping a large replica for a small replica. Small differences are ignored, because log sizes change
 * constantly.
 */
final class EvenBytes {
    /** Two brokers' data sizes may differ by 1/5 of the mean, such as 10% above and 10% below the mean. */
    private static final int GAP_PART = 5;
    private static final long MIN_GAP_BYTES = 16L << 20;

    private final PartitionsByBroker held;

    private EvenBytes(PartitionsByBroker held) {
        this.held = held;
    }

    /**
     * Creates the pass, which does nothing if an open broker has not reported its log sizes. That broker would always
     * look emptiest, so reassignments would never end.
     */
    static Pass of(ClusterModel cluster) {
        if (!cluster.hasAllSizes()) {
            return Pass.NONE;
        }
        long meanBytes = cluster.open().stream().mapToLong(BrokerModel::sizeBytes).sum()
                / Math.max(1, cluster.open().size());
        return PartitionsByBroker.build(cluster, cluster.partitions(), PartitionModel::replicas,
                held -> new Leveling(cluster, BrokerModel::sizeBytes, BrokerModel::replicas,
                        Math.max(MIN_GAP_BYTES, meanBytes / GAP_PART), new EvenBytes(held)::tryShift));
    }

    /**
     * A replica to reassign to the less loaded broker.
     *
     * @param returned the replica that is reassigned in the opposite direction; null if there is none
     */
    private record Exchange(PartitionModel given, @Nullable PartitionModel returned) {
        /** Scores the exchange: the reduction in the brokers' size difference, minus half of the bytes copied. */
        long worth(long gapBytes) {
            long returnedBytes = returned == null ? 0 : returned.sizeBytes();
            long narrowing = gapBytes - Math.abs(gapBytes - 2 * (given.sizeBytes() - returnedBytes));
            return narrowing - (given.sizeBytes() + returnedBytes) / 2;
        }
    }

    private boolean tryShift(BrokerModel heavy, BrokerModel light) {
        long gapBytes = heavy.sizeBytes() - light.sizeBytes();
        Exchange best = exchanges(heavy, light).stream().filter(each -> each.worth(gapBytes) > 0)
                .max(Comparator.comparingLong(each -> each.worth(gapBytes))).orElse(null);
        if (best == null) {
            return false;
        }
        move(best.given(), heavy, light);
        if (best.returned() != null) {
            move(best.returned(), light, heavy);
        }
        return true;
    }

    /**
     * Lists the candidate exchanges. Each replica on the heavy broker is swapped for the light broker's smallest
     * suitable replica, or is reassigned without a swap if that keeps the replica counts balanced.
     */
    private List<Exchange> exchanges(BrokerModel heavy, BrokerModel light) {
        Int2ObjectHashMap<PartitionModel> smallestByTopic = new Int2ObjectHashMap<>();
        PartitionModel smallestSurplus = null;
        for (PartitionModel partition : held.of(light)) {
            if (partition.canMove(light, heavy)) {
                smallestByTopic.put(partition.topic(), smaller(smallestByTopic.get(partition.topic()), partition));
                if (isSurplus(partition, light, heavy)) {
                    smallestSurplus = smaller(smallestSurplus, partition);
                }
            }
        }
        List<Exchange> exchanges = new ArrayList<>();
        for (PartitionModel partition : held.of(heavy)) {
            if (!partition.canMove(heavy, light)) {
                continue;
            }
            if (smallestByTopic.containsKey(partition.topic())) {
                exchanges.add(new Exchange(partition, smallestByTopic.get(partition.topic())));
            }
            if (isSurplus(partition, heavy, light) && smallestSurplus != null) {
                exchanges.add(new Exchange(partition, smallestSurplus));
            }
            if (isSurplus(partition, heavy, light) && heavy.replicas() > light.replicas()) {
                exchanges.add(new Exchange(partition, null));
            }
        }
        return exchanges;
    }

    private static boolean isSurplus(PartitionModel partition, BrokerModel from, BrokerModel to) {
        return from.replicasOf(partition.topic()) > to.replicasOf(partition.topic());
    }

    private static PartitionModel smaller(@Nullable PartitionModel one, PartitionModel other) {
        return one != null && one.sizeBytes() <= other.sizeBytes() ? one : other;
    }

    private void move(PartitionModel partition, BrokerModel from, BrokerModel to) {
        held.transfer(partition, from, to);
        partition.move(from, to, ReassignmentReason.BYTES);
    }
}
