package dev.seedlog.controller.plan;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The mutable model of brokers and partitions that the reassignment planner works on. It also counts the computation
 * performed, so that planning can pause and let the controller handle other requests.
 */
final class ClusterModel {
    /** The cost of loading one partition, in units of work (visits to a broker or partition). */
    private static final int LOAD_WORK = 30;

    private final Map<Integer, BrokerModel> brokers = new TreeMap<>();
    private final List<BrokerModel> open = new ArrayList<>();
    private final List<List<PartitionModel>> topics = new ArrayList<>();
    private final List<PartitionModel> partitions = new ArrayList<>();
    private final LogSizes sizes;
    private final boolean hasSeveralRacks;
    private long work;
    private long changes;

    /** @param capacities all brokers that are registered or have a replica */
    ClusterModel(List<BrokerCapacity> capacities, LogSizes sizes) {
        this.sizes = sizes;
        Map<String, Integer> racks = new TreeMap<>();
        for (BrokerCapacity capacity : capacities) {
            racks.putIfAbsent(capacity.rack(), racks.size());
            brokers.put(capacity.id(),
                    new BrokerModel(capacity, brokers.size(), requireNonNull(racks.get(capacity.rack()))));
        }
        brokers.values().stream().filter(BrokerModel::isOpen).forEach(open::add);
        hasSeveralRacks = racks.size() > 1;
    }

    /**
     * Adds a topic. A reassignment in progress counts as complete, including the disk space that it will use and free.
     */
    Pass load(TopicImage topic) {
        List<PartitionModel> ofTopic = new ArrayList<>(topic.partitionCount());
        topics.add(ofTopic);
        return Pass.forEach(topic.partitions().entrySet(), entry -> {
            TopicPartitionId id = new TopicPartitionId(topic.id(), entry.getKey());
            PartitionImage image = entry.getValue();
            PartitionModel partition = new PartitionModel(topic, topics.size() - 1, entry.getKey(), image,
                    sizes.sizeBytes(image.replicas(), id));
            partition.begin(brokers(image.assignment().target()));
            for (int added : image.assignment().adding()) {
                broker(added).use(partition, partition.sizeBytes() - sizes.sizeBytes(added, id));
            }
            image.assignment().removing().forEach(removed -> broker(removed).use(partition, -partition.sizeBytes()));
            ofTopic.add(partition);
            partitions.add(partition);
            charge(LOAD_WORK);
        });
    }

    BrokerModel broker(int id) {
        return requireNonNull(brokers.get(id));
    }

    List<BrokerModel> brokers(IntList ids) {
        List<BrokerModel> found = new ArrayList<>(ids.size());
        ids.forEach(id -> found.add(broker(id)));
        return found;
    }

    /** All brokers, by id. */
    Collection<BrokerModel> brokers() {
        return brokers.values();
    }

    /** The brokers that accept new replicas, sorted by id. */
    List<BrokerModel> open() {
        return open;
    }

    boolean hasAllSizes() {
        return open.stream().allMatch(broker -> sizes.isKnown(broker.id()));
    }

    boolean hasSeveralRacks() {
        return hasSeveralRacks;
    }

    /** The partitions of each topic. */
    List<List<PartitionModel>> topics() {
        return topics;
    }

    List<PartitionModel> partitions() {
        return partitions;
    }

    /**
     * Returns the best broker for a new replica; null if no open broker passes the filter. Prefers the rack with the
     * fewest replicas of the partition, and then the broker with the fewest replicas of the topic, the fewest replicas
     * overall, and the least data, in that order.
     *
     * @param from the broker that the replica leaves; null if the replication factor is being increased
     */
    @Nullable BrokerModel bestFor(PartitionModel partition, @Nullable BrokerModel from,
            Predicate<BrokerModel> filter) {
        charge(open.size());
        Comparator<BrokerModel> byRack = Comparator.comparingInt(
                to -> partition.replicasInRackOf(to) - (from != null && from.rack() == to.rack() ? 1 : 0));
        return open.stream().filter(to -> !partition.replicas().contains(to) && filter.test(to))
                .min(byRack.thenComparing(byLoad(partition))).orElse(null);
    }

    /** Orders brokers by replica count for the partition's topic, then by total replica count, then by data size. */
    static Comparator<BrokerModel> byLoad(PartitionModel partition) {
        return Comparator.<BrokerModel>comparingInt(broker -> broker.replicasOf(partition.topic()))
                .thenComparingInt(BrokerModel::replicas).thenComparingLong(BrokerModel::sizeBytes);
    }

    /** Counts work, in visits of a broker or partition. */
    void charge(long visits) {
        work += visits;
    }

    long work() {
        return work;
    }

    /** Counts a change of a partition. */
    void changed() {
        changes++;
    }

    /** Repeats the sequence of passes until a full round changes nothing. */
    Pass untilStable(List<Supplier<Pass>> passes) {
        return new Pass() {
            private Pass round = Pass.NONE;
            private long changesBefore = -1;

            @Override
            public boolean step() {
                if (round.step()) {
                    return true;
                }
                boolean isStable = changes == changesBefore;
                changesBefore = changes;
                round = isStable ? Pass.NONE : Pass.sequence(passes);
                return !isStable;
            }
        };
    }
}
