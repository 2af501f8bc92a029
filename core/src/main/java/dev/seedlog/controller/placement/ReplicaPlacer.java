package dev.seedlog.controller.placement;

import dev.seedlog.env.RandomSource;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Selects the brokers of new partitions. Leaders rotate over the racks, and within a rack over its brokers. The other
 * replicas use the following racks, so that no rack gets a second replica before every rack has one. Fenced brokers are
 * used last and never as leaders. The start positions are random, and change after as many partitions as there are
 * active brokers, so that followers are spread as well.
 */
public final class ReplicaPlacer {

    private static final class Rack {
        private final BrokerRing live = new BrokerRing();
        private final BrokerRing fenced = new BrokerRing();

        int next(int round) {
            int broker = live.next(round);
            return broker >= 0 ? broker : fenced.next(round);
        }
    }

    private final RandomSource random;
    private final List<Rack> racks;
    private final List<UsableBroker> brokers;
    private final int liveCount;
    /** Increases with each partition. A ring skips the rounds that it did not take part in. */
    private int round;
    private int sinceShuffle;
    private int firstRack;

    private ReplicaPlacer(RandomSource random, List<UsableBroker> brokers) {
        this.random = random;
        Map<String, Rack> byName = new TreeMap<>();
        int live = 0;
        for (UsableBroker broker : brokers) {
            // Brokers with the same broker.rack form a rack.
            Rack rack = byName.computeIfAbsent(broker.rack(), name -> new Rack());
            (broker.fenced() ? rack.fenced : rack.live).add(broker.id());
            live += broker.fenced() ? 0 : 1;
        }
        racks = new ArrayList<>(byName.values());
        this.brokers = brokers;
        liveCount = live;
    }

    /**
     * Places partitions, and takes their room. The rotation begins again when a broker is full.
     *
     * @return the brokers of each partition, leader first
     * @throws RejectedException with INVALID_REPLICATION_FACTOR if there are not enough brokers
     */
    public static List<IntList> place(ClusterImage cluster, int partitions, int replicationFactor, ReplicaRoom room,
            RandomSource random) {
        List<UsableBroker> all = UsableBroker.of(cluster);
        ReplicaPlacer placer = new ReplicaPlacer(random, all);
        placer.requireEnoughBrokers(replicationFactor);
        placer.begin();
        List<IntList> placed = new ArrayList<>(partitions);
        for (int i = 0; i < partitions; i++) {
            List<UsableBroker> selected = room.select(all, replicationFactor);
            if (!selected.equals(placer.brokers)) {
                placer = new ReplicaPlacer(random, selected);
                placer.begin();
            }
            placed.add(placer.next(replicationFactor));
            room.take(placed.get(i));
        }
        return placed;
    }

    private void requireEnoughBrokers(int replicationFactor) {
        if (replicationFactor <= 0) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor " + replicationFactor + " is not positive.");
        }
        if (liveCount == 0) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition "
                    + replicationFactor + " time(s): all brokers are fenced or cordoned.");
        }
        if (replicationFactor > brokers.size()) {
            throw new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition "
                    + replicationFactor + " time(s): only " + brokers.size()
                    + " broker(s) are registered and not cordoned.");
        }
    }

    private void begin() {
        for (Rack rack : racks) {
            rack.live.begin(random);
            rack.fenced.begin(random);
        }
        firstRack = random.nextInt(racks.size());
    }

    private IntList next(int replicationFactor) {
        if (sinceShuffle == liveCount) {
            shuffle();
            sinceShuffle = 0;
        }
        int[] replicas = new int[replicationFactor];
        int leaderRack = firstRack;
        while (true) {
            replicas[0] = racks.get(leaderRack).live.next(round);
            if (replicas[0] >= 0) {
                break;
            }
            leaderRack = (leaderRack + 1) % racks.size();
        }
        // The leader's own rack is skipped once. If the leader came from a later rack, the first is used again.
        boolean passedOver = false;
        int rack = firstRack;
        for (int placed = 1; placed < replicationFactor;) {
            if (rack == leaderRack && !passedOver) {
                passedOver = true;
            } else {
                int broker = racks.get(rack).next(round);
                if (broker >= 0) {
                    replicas[placed++] = broker;
                }
            }
            rack = (rack + 1) % racks.size();
        }
        round++;
        sinceShuffle++;
        firstRack = (firstRack + 1) % racks.size();
        return IntList.of(replicas);
    }

    private void shuffle() {
        Shuffle.shuffle(racks, random);
        for (Rack rack : racks) {
            rack.live.shuffle(random);
            rack.fenced.shuffle(random);
        }
    }
}
