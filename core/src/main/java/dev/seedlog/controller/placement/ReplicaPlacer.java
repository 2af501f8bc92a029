package dev.seedlog.controller.placement;

import dev.seedlog.env.RandomSource;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns a topic's new partitions to brokers. Each replica goes to the rack with the fewest replicas of the partition,
 * and within that rack to the broker with the fewest replicas of the topic. Replicas that cannot be divided evenly go
 * to the brokers with the fewest replicas overall. Remaining ties are broken randomly, so that a failed leader's
 * followers are spread over many brokers. Fenced brokers are chosen last within their rack, and never as leaders.
 */
public final class ReplicaPlacer {
    private final ReplicaCapacity headroom;
    private final RandomSource random;
    private final Map<Integer, Integer> replicas = new TreeMap<>();
    private final Map<Integer, Integer> leaders = new TreeMap<>();

    /** @param existing the partitions that the topic has already */
    public ReplicaPlacer(Collection<PartitionImage> existing, ReplicaCapacity headroom, RandomSource random) {
        this.headroom = headroom;
        this.random = random;
        existing.forEach(partition -> count(partition.assignment().target()));
    }

    /**
     * Places partitions, and reserves broker capacity for them.
     *
     * @return the brokers of each partition, leader first
     * @throws RejectedException with INVALID_REPLICATION_FACTOR if there are not enough brokers
     */
    public List<IntList> place(MetadataImage image, int partitions, int replicationFactor) {
        List<UsableBroker> all = UsableBroker.of(image);
        requireEnoughBrokers(all, replicationFactor);
        List<IntList> placed = new ArrayList<>(partitions);
        for (int left = partitions; left > 0; left--) {
            List<UsableBroker> brokers = new ArrayList<>(headroom.select(all, replicationFactor));
            Shuffle.shuffle(brokers, random);
            Comparator<UsableBroker> byLoad = Comparator.comparingInt(broker -> replicas.getOrDefault(broker.id(), 0));
            boolean isRemainder = (long) (left - 1) * replicationFactor < brokers.size();
            IntList next = next(brokers, replicationFactor,
                    isRemainder ? byLoad.thenComparingLong(broker -> headroom.replicasOf(broker.id())) : byLoad);
            assert next.stream().distinct().count() == replicationFactor : "each replica needs its own broker";
            count(next);
            headroom.take(next);
            placed.add(next);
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

    /** @param shuffled the candidate brokers in random order, which is used to break ties */
    private IntList next(List<UsableBroker> shuffled, int replicationFactor, Comparator<UsableBroker> byLoad) {
        Comparator<UsableBroker> asLeader = Comparator.comparing(UsableBroker::fenced)
                .thenComparingInt(broker -> leaders.getOrDefault(broker.id(), 0));
        List<UsableBroker> chosen = new ArrayList<>(List.of(Collections.min(shuffled, asLeader.thenComparing(byLoad))));
        Map<String, Integer> inRack = new TreeMap<>();
        Comparator<UsableBroker> asFollower =
                Comparator.<UsableBroker>comparingInt(broker -> inRack.getOrDefault(broker.rack(), 0))
                        .thenComparing(UsableBroker::fenced).thenComparing(byLoad);
        List<UsableBroker> rest = new ArrayList<>(shuffled);
        while (chosen.size() < replicationFactor) {
            UsableBroker last = chosen.get(chosen.size() - 1);
            rest.remove(last);
            inRack.merge(last.rack(), 1, Integer::sum);
            chosen.add(Collections.min(rest, asFollower));
        }
        // Pick the leader again, ignoring load, so that an empty broker does not lead every new single-partition topic.
        Collections.swap(chosen, 0, chosen.indexOf(
                Collections.min(chosen, asLeader.thenComparingInt(shuffled::indexOf))));
        return IntList.of(chosen.stream().mapToInt(UsableBroker::id).toArray());
    }

    private void count(IntList brokers) {
        brokers.forEach(broker -> replicas.merge(broker, 1, Integer::sum));
        leaders.merge(brokers.getInt(0), 1, Integer::sum);
    }
}
