package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;

/**
 * Splits each topic into one contiguous range of partitions per subscriber. Topics with the same partition count and
 * subscribers are co-partitioned: the same member gets a given partition number in all of them. Static members come
 * first, ordered by instance id, so a restarted static member gets the same partitions.
 *
 * <p>If any member has a rack, each member still gets the same number of partitions per topic, but the partitions need
 * not be contiguous. Members keep their current partitions where possible, and the remaining partitions preferably go
 * to a member in the same rack as a replica.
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
