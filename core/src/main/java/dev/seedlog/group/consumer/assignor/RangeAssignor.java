package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;

/**
 * Divides each topic into one range for each subscriber. Topics with equal partition counts and subscribers are
 * co-partitioned: equal partition numbers have one owner. Static members are first, ordered by instance id, so a
 * replaced member gets the same partitions.
 *
 * <p>If a member has a rack, each member gets as many partitions of each topic as without racks, but not as a range.
 * It keeps what it has, and the other partition numbers prefer a member in the rack of their replicas.
 */
public final class RangeAssignor implements Assignor {
    @Override
    public String name() {
        return "range";
    }

    @Override
    public List<Assignment<Uuid>> assign(GroupSpec spec) {
        GroupIndex group = new GroupIndex(spec);
        Ownership ownership = new Ownership(group);
        assignRanges(group, ownership);
        Racks racks = new Racks(group);
        if (racks.isUsed()) {
            new CopartitionedPlacement(group, ownership, racks).place();
        }
        return ownership.targets();
    }

    private static void assignRanges(GroupIndex group, Ownership ownership) {
        int[] waitingSubscribers = group.subscriberCounts();
        int[] assignedCounts = new int[group.topicCount()];
        // A topic leaves these lists with its last partition, so the work does not grow with members times topics.
        List<IntArrayList> openTopics = group.cohorts().stream()
                .map(cohort -> new IntArrayList(cohort.topics().clone(), cohort.topics().length, GroupIndex.NONE))
                .toList();
        for (int member : subscribersInOrder(group)) {
            IntArrayList topics = openTopics.get(group.cohortOf(member));
            for (int i = topics.size() - 1; i >= 0; i--) {
                int topic = topics.getInt(i);
                int left = group.partitionCount(topic) - assignedCounts[topic];
                if (left == 0) {
                    topics.fastUnorderedRemove(i);
                    continue;
                }
                for (int quota = (left - 1) / waitingSubscribers[topic]-- + 1; quota > 0; quota--) {
                    ownership.assign(group.firstPartition(topic) + assignedCounts[topic]++, member);
                }
            }
        }
    }

    /** The sort is stable, so dynamic members stay in the order of their ids. */
    private static List<Integer> subscribersInOrder(GroupIndex group) {
        return IntStream.range(0, group.memberCount()).filter(member -> group.cohortOf(member) != GroupIndex.NONE)
                .boxed().sorted(Comparator.comparing(member -> group.member(member).instanceId(),
                        Comparator.nullsLast(Comparator.<String>naturalOrder())))
                .toList();
    }
}
