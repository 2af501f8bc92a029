package dev.seedlog.group.share;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The {@code simple} assignor for share groups. Topics with the same subscribers are assigned together as a pool. Every
 * partition in a pool gets the same number of members: the smallest number that leaves no member idle. For example,
 * with 3 members and 2 partitions, each partition gets 2 members. Members keep their current partitions as far as
 * balance allows.
 */
final class SimpleAssignor {

    static final String NAME = "simple";

    private final Assignment<Uuid> pool;
    private final List<Subscriber> subscribers;
    private final int membersPerPartition;
    /** The subscribers that have each partition of the pool. */
    private final List<List<Subscriber>> holders = new ArrayList<>();

    /** A member and the number of partitions that it has been assigned from the current pool. */
    private static final class Subscriber {
        private final int member;
        private int count;

        private Subscriber(int member) {
            this.member = member;
        }
    }

    private SimpleAssignor(Assignment<Uuid> pool, IntList members) {
        this.pool = pool;
        subscribers = members.stream().map(Subscriber::new).toList();
        membersPerPartition = (members.size() + pool.size() - 1) / pool.size();
        for (int i = 0; i < pool.size(); i++) {
            holders.add(new ArrayList<>(1));
        }
    }

    /**
     * Computes the target of each member.
     *
     * @param previous the last target of each member
     * @param subscribersOf returns the indexes of the members that subscribe to a topic, in order; at least one
     */
    static List<Assignment<Uuid>> assign(Assignment<Uuid> partitions, List<Assignment<Uuid>> previous,
            Function<Uuid, int[]> subscribersOf) {
        Map<int[], Assignment.Builder<Uuid>> pools = new TreeMap<>(Arrays::compare);
        partitions.mapTopics((topic, numbers, epochs) -> pools
                .computeIfAbsent(subscribersOf.apply(topic), members -> Assignment.builder(0)).addAll(topic, numbers));
        List<Assignment.Builder<Uuid>> targets = previous.stream().map(each -> Assignment.<Uuid>builder(0)).toList();
        pools.forEach((members, pool) -> {
            SimpleAssignor assignor = new SimpleAssignor(pool.build(), IntList.of(members));
            assignor.keep(previous);
            assignor.fill();
            assignor.addTo(targets);
        });
        return targets.stream().map(Assignment.Builder::build).toList();
    }

    /** Each member keeps up to its fair number. As many as the remainder of that division keep one more. */
    private void keep(List<Assignment<Uuid>> previous) {
        int places = pool.size() * membersPerPartition;
        int fairCount = places / subscribers.size();
        subscribers.forEach(subscriber -> keep(subscriber, previous.get(subscriber.member), fairCount));
        int remainder = places % subscribers.size();
        for (Subscriber subscriber : subscribers) {
            if (remainder > 0 && subscriber.count == fairCount) {
                keep(subscriber, previous.get(subscriber.member), fairCount + 1);
                remainder -= subscriber.count - fairCount;
            }
        }
    }

    private void keep(Subscriber subscriber, Assignment<Uuid> previous, int maxCount) {
        for (int i = 0; i < previous.size() && subscriber.count < maxCount; i++) {
            int index = pool.indexOf(previous.topic(i), previous.partition(i));
            if (index >= 0 && holders.get(index).size() < membersPerPartition
                    && !holders.get(index).contains(subscriber)) {
                holders.get(index).add(subscriber);
                subscriber.count++;
            }
        }
    }

    /** Gives each free place to the member with the fewest partitions that does not have this one yet. */
    private void fill() {
        PriorityQueue<Subscriber> byCount = new PriorityQueue<>(
                Comparator.<Subscriber>comparingInt(each -> each.count).thenComparingInt(each -> each.member));
        byCount.addAll(subscribers);
        List<Subscriber> taken = new ArrayList<>();
        for (List<Subscriber> ofPartition : holders) {
            while (ofPartition.size() < membersPerPartition) {
                Subscriber next = byCount.remove();
                taken.add(next);
                if (!ofPartition.contains(next)) {
                    ofPartition.add(next);
                    next.count++;
                }
            }
            byCount.addAll(taken);
            taken.clear();
        }
    }

    private void addTo(List<Assignment.Builder<Uuid>> targets) {
        for (int i = 0; i < pool.size(); i++) {
            for (Subscriber holder : holders.get(i)) {
                targets.get(holder.member).add(pool.topic(i), pool.partition(i));
            }
        }
    }
}
