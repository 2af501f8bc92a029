package dev.seedlog.controller.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the reassignable partitions by broker, for one load balancing pass ({@link Leveling}) of the reassignment
 * planner.
 */
final class PartitionsByBroker {
    /** A search stops after this many matching partitions. Searching longer would barely improve the result. */
    private static final int MAX_CANDIDATES = 16;

    private final ClusterModel cluster;
    private final List<List<PartitionModel>> held = new ArrayList<>();
    /** Where each broker's last search ended, so that successive searches cover all of its partitions. */
    private final int[] cursors;

    private PartitionsByBroker(ClusterModel cluster) {
        this.cluster = cluster;
        this.cursors = new int[cluster.brokers().size()];
        cluster.brokers().forEach(broker -> held.add(new ArrayList<>()));
        cluster.charge(cursors.length);
    }

    /**
     * Returns a pass that builds the index and then runs the pass that uses it.
     *
     * @param holders the brokers that count as having a partition
     */
    static Pass build(ClusterModel cluster, List<PartitionModel> partitions,
            Function<PartitionModel, List<BrokerModel>> holders, Function<PartitionsByBroker, Pass> then) {
        PartitionsByBroker index = new PartitionsByBroker(cluster);
        return Pass.sequence(List.of(() -> Pass.forEach(partitions, partition -> {
            if (partition.isMovable()) {
                holders.apply(partition).forEach(broker -> index.held.get(broker.index()).add(partition));
            }
        }), () -> then.apply(index)));
    }

    /** A broker's partitions, for a caller that visits all of them. */
    List<PartitionModel> of(BrokerModel broker) {
        cluster.charge(held.get(broker.index()).size());
        return held.get(broker.index());
    }

    /**
     * Samples a broker's partitions that pass the filter, and returns the first according to {@code order}; null if no
     * partition passes.
     */
    @Nullable PartitionModel find(BrokerModel broker, Predicate<PartitionModel> filter,
            Comparator<PartitionModel> order) {
        List<PartitionModel> partitions = held.get(broker.index());
        PartitionModel best = null;
        int visits = 0;
        for (int found = 0; visits < partitions.size() && found < MAX_CANDIDATES; visits++) {
            cursors[broker.index()] = (cursors[broker.index()] + 1) % partitions.size();
            PartitionModel partition = partitions.get(cursors[broker.index()]);
            if (filter.test(partition)) {
                found++;
                best = best == null || order.compare(partition, best) < 0 ? partition : best;
            }
        }
        cluster.charge(visits);
        return best;
    }

    void transfer(PartitionModel partition, BrokerModel from, BrokerModel to) {
        held.get(from.index()).remove(partition);
        held.get(to.index()).add(partition);
    }
}
