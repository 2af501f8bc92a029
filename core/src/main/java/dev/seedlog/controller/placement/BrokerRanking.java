package dev.seedlog.controller.placement;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the candidate brokers for new replicas sorted by load, so that choosing a partition's replicas takes
 * logarithmic time in the number of brokers.
 */
final class BrokerRanking {

    private static final Comparator<Load> AS_FOLLOWER = BrokerRanking::compareAsFollowers;

    private final Map<Integer, Load> byId = new LinkedHashMap<>();
    private final NavigableSet<Load> leaders = new TreeSet<>(BrokerRanking::compareAsLeaders);
    private final Map<String, NavigableSet<Load>> followersByRack = new LinkedHashMap<>();
    /** The first follower of each rack. */
    private final NavigableSet<Load> bestOfEachRack = new TreeSet<>(AS_FOLLOWER);

    /**
     * A broker's sort keys.
     *
     * @param leaders the number of the topic's partitions that prefer this broker as their leader
     * @param replicas the number of the topic's replicas on this broker
     * @param overall the number of replicas of all topics, or 0 while other topics are ignored
     * @param tieBreaker a random number
     */
    record Load(UsableBroker broker, int leaders, int replicas, long overall, int tieBreaker) {
    }

    private static int compareAsFollowers(Load one, Load other) {
        int order = Boolean.compare(one.broker.fenced(), other.broker.fenced());
        order = order != 0 ? order : Integer.compare(one.replicas, other.replicas);
        order = order != 0 ? order : Long.compare(one.overall, other.overall);
        order = order != 0 ? order : Integer.compare(one.tieBreaker, other.tieBreaker);
        return order != 0 ? order : Integer.compare(one.broker.id(), other.broker.id());
    }

    private static int compareAsLeaders(Load one, Load other) {
        return one.broker.fenced() == other.broker.fenced() && one.leaders != other.leaders
                ? Integer.compare(one.leaders, other.leaders) : compareAsFollowers(one, other);
    }

    int size() {
        return byId.size();
    }

    void add(Load load) {
        byId.put(load.broker.id(), load);
        leaders.add(load);
        NavigableSet<Load> rack =
                followersByRack.computeIfAbsent(load.broker.rack(), any -> new TreeSet<>(AS_FOLLOWER));
        Load best = rack.isEmpty() ? load : rack.first();
        rack.add(load);
        if (AS_FOLLOWER.compare(load, best) <= 0) {
            bestOfEachRack.remove(best);
            bestOfEachRack.add(load);
        }
    }

    /** Removes and returns a broker; null if it is not a candidate. */
    @Nullable UsableBroker remove(int brokerId) {
        Load load = byId.remove(brokerId);
        if (load == null) {
            return null;
        }
        leaders.remove(load);
        NavigableSet<Load> rack = requireNonNull(followersByRack.get(load.broker.rack()));
        rack.remove(load);
        if (bestOfEachRack.remove(load) && !rack.isEmpty()) {
            bestOfEachRack.add(rack.first());
        }
        return load.broker;
    }

    /** Removes and returns the best brokers for one partition, leader first. There must be enough candidates. */
    List<Load> take(int replicationFactor) {
        List<Load> chosen = new ArrayList<>(replicationFactor);
        Map<String, Integer> replicasByRack = new TreeMap<>();
        while (chosen.size() < replicationFactor) {
            Load next = chosen.isEmpty() ? leaders.first() : bestFollower(replicasByRack);
            remove(next.broker.id());
            replicasByRack.merge(next.broker.rack(), 1, Integer::sum);
            chosen.add(next);
        }
        // Pick the leader again, ignoring load, so that an empty broker does not lead every new single-partition topic.
        Load leader = Collections.min(chosen, Comparator.comparing((Load load) -> load.broker.fenced())
                .thenComparingInt(Load::leaders).thenComparingInt(Load::tieBreaker));
        Collections.swap(chosen, 0, chosen.indexOf(leader));
        return chosen;
    }

    /** The least loaded broker in the racks that have the fewest replicas of the partition. */
    private Load bestFollower(Map<String, Integer> replicasByRack) {
        for (Load load : bestOfEachRack) {
            if (!replicasByRack.containsKey(load.broker.rack())) {
                return load;
            }
        }
        return Collections.min(bestOfEachRack,
                Comparator.comparingInt(load -> replicasByRack.getOrDefault(load.broker.rack(), 0)));
    }
}
