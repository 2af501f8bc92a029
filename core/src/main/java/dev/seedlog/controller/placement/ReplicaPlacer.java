package dev.seedlog.controller.placement;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Assigns one request's new partitions to brokers. Each replica goes to the rack ({@code broker.rack}) with the fewest
 * replicas of the partition, and within that rack to the broker with the fewest replicas of the topic. A topic's last
 * replicas, which cannot be divided evenly, go to the brokers with the fewest replicas overall. Remaining ties are
 * broken randomly, so that a failed leader's followers are spread over many brokers. Fenced brokers are chosen last
 * within their rack, and never as leaders.
 *
 * <p>Placing a partition updates only the chosen brokers in the {@link BrokerRanking}. All brokers are ranked again
 * when a broker becomes full, when the replication factor changes, and twice for a topic that covers all brokers.
 */
public final class ReplicaPlacer {

    private static final int OUTDATED = 0;

    private final MetadataImage image;
    private final List<UsableBroker> usable;
    private final ReplicaCapacity capacity;
    private final RandomSource random;
    /** The current topic's replica and leader counts, by broker id. */
    private final Map<Integer, Integer> replicas = new LinkedHashMap<>();
    private final Map<Integer, Integer> leaders = new LinkedHashMap<>();
    private BrokerRanking ranking = new BrokerRanking(List.of());
    /** The replication factor for which the candidates were selected, or {@link #OUTDATED}. */
    private int rankedFactor = OUTDATED;
    /** Whether the ranking is for a topic's last replicas, and therefore considers other topics. */
    private boolean isRemainder = true;

    public ReplicaPlacer(MetadataImage image, ReplicaCapacity capacity, RandomSource random) {
        this.image = image;
        this.usable = UsableBroker.of(image);
        this.capacity = capacity;
        // The production source is cryptographic, which is too slow for tie breakers.
        this.random = new SeededRandom(random.nextLong());
    }

    /** Reserves broker capacity for a partition whose replicas have been chosen. */
    public void reserve(IntList brokers) {
        capacity.take(brokers);
        for (int broker : brokers) {
            rankedFactor = capacity.hasJustFilled(broker) ? OUTDATED : rankedFactor;
            rank(broker);
        }
    }

    /**
     * Places a topic's new partitions, and reserves broker capacity for them.
     *
     * @param existing the partitions that the topic has already
     * @return the brokers of each partition, leader first
     * @throws RejectedException with INVALID_REPLICATION_FACTOR if there are not enough brokers
     */
    public List<IntList> place(Collection<PartitionImage> existing, int partitions, int replicationFactor) {
        return place(usable, existing, partitions, replicationFactor);
    }

    /** Places a new topic with the {@link DefaultReplicationFactor}, on a stopping broker too if it needs one. */
    public List<IntList> placeWithDefaultFactor(int partitions) {
        int factor = DefaultReplicationFactor.of(image);
        if (usable.size() >= factor) {
            return place(List.of(), partitions, factor);
        }
        return place(UsableBroker.includingStopping(image), List.of(), partitions, factor);
    }

    private List<IntList> place(List<UsableBroker> brokers, Collection<PartitionImage> existing, int partitions,
            int replicationFactor) {
        requireEnoughBrokers(brokers, replicationFactor);
        beginTopic(existing);
        List<IntList> placed = new ArrayList<>(partitions);
        for (int left = partitions; left > 0; left--) {
            long laterReplicas = (long) (left - 1) * replicationFactor;
            if (rankedFactor != replicationFactor || isRemainder != laterReplicas < ranking.size()) {
                rankAll(brokers, replicationFactor, laterReplicas);
            }
            IntList chosen = IntList.of(ranking.choose(replicationFactor));
            count(chosen);
            reserve(chosen);
            placed.add(chosen);
        }
        return placed;
    }

    private static void requireEnoughBrokers(List<UsableBroker> brokers, int replicationFactor) {
        if (replicationFactor <= 0) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor " + replicationFactor + " is not positive.");
        }
        if (brokers.stream().allMatch(UsableBroker::fenced)) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition "
                    + replicationFactor + " time(s): all brokers are fenced or cordoned.");
        }
        if (replicationFactor > brokers.size()) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition "
                    + replicationFactor + " time(s): only " + brokers.size()
                    + " broker(s) are registered and not cordoned, decommissioning or shutting down.");
        }
    }

    private void beginTopic(Collection<PartitionImage> existing) {
        List<Integer> changed = new ArrayList<>(replicas.keySet());
        replicas.clear();
        leaders.clear();
        existing.forEach(partition -> count(partition.assignment().target()));
        changed.addAll(replicas.keySet());
        changed.forEach(this::rank);
    }

    private void count(IntList brokers) {
        brokers.forEach(broker -> replicas.merge(broker, 1, Integer::sum));
        leaders.merge(brokers.getInt(0), 1, Integer::sum);
    }

    private void rankAll(List<UsableBroker> brokers, int replicationFactor, long laterReplicas) {
        List<UsableBroker> candidates = capacity.select(brokers, replicationFactor);
        rankedFactor = replicationFactor;
        isRemainder = laterReplicas < candidates.size();
        ranking = new BrokerRanking(candidates);
        candidates.forEach(broker -> rank(broker.id()));
    }

    /** Updates a broker's sort keys, if the broker is a candidate. */
    private void rank(int brokerId) {
        BrokerRanking.Candidate candidate = ranking.find(brokerId);
        if (candidate != null) {
            candidate.leaders = leaders.getOrDefault(brokerId, 0);
            candidate.replicas = replicas.getOrDefault(brokerId, 0);
            candidate.overall = isRemainder ? capacity.replicasOf(brokerId) : 0;
            candidate.tieBreaker = random.nextInt(Integer.MAX_VALUE);
        }
    }
}
