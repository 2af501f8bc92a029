package dev.seedlog.group.consumer.assignor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.IntArrayList;

/**
 * Makes a range assignment rack-aware while keeping topics co-partitioned. Redistributes partition numbers among the
 * members, preferring the previous owner first and a member in a replica's rack second.
 */
final class CopartitionedPlacement {
    private final GroupIndex group;
    private final Ownership ownership;
    private final Racks racks;
    /** For each member, how many numbers of the current topics it must still get. */
    private final int[] quotas;

    CopartitionedPlacement(GroupIndex group, Ownership ownership, Racks racks) {
        this.group = group;
        this.ownership = ownership;
        this.racks = racks;
        quotas = new int[group.memberCount()];
    }

    void place() {
        Map<Integer, List<Integer>> copartitioned = new TreeMap<>(
                Comparator.<Integer>comparingInt(group::partitionCount).thenComparing(group::cohortsOf,
                        Arrays::compare));
        for (int topic = 0; topic < group.topicCount(); topic++) {
            copartitioned.computeIfAbsent(topic, key -> new ArrayList<>()).add(group.firstPartition(topic));
        }
        copartitioned.forEach((topic, firstPartitions) -> place(firstPartitions, group.partitionCount(topic)));
    }

    /** Places topics with equal partition counts and subscribers, each given by its first partition. */
    private void place(List<Integer> topics, int count) {
        int[] rangeOwners = new int[count];
        for (int number = 0; number < count; number++) {
            rangeOwners[number] = ownership.owner(topics.get(0) + number);
            quotas[rangeOwners[number]]++;
        }
        IntArrayList free = new IntArrayList();
        for (int number = 0; number < count; number++) {
            if (!keep(topics, number)) {
                free.addInt(number);
            }
        }
        int[] slots = new int[free.size()];
        int slot = 0;
        for (int member : rangeOwners) {
            for (; quotas[member] > 0; quotas[member]--) {
                slots[slot++] = member;
            }
        }
        int[] members = racks.pair(slots, i -> bestRacks(topics, free.getInt(i)));
        for (int i = 0; i < members.length; i++) {
            assign(topics, free.getInt(i), members[i]);
        }
    }

    /** Gives the partition number to a previous owner that is below its quota. Returns false if there is none. */
    private boolean keep(List<Integer> topics, int number) {
        for (int first : topics) {
            int member = ownership.previousOwner(first + number);
            if (member != GroupIndex.NONE && quotas[member] > 0) {
                quotas[member]--;
                assign(topics, number, member);
                return true;
            }
        }
        return false;
    }

    /** The racks that have most replicas of the partitions with this number. */
    private List<String> bestRacks(List<Integer> topics, int number) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (int first : topics) {
            for (String rack : racks.ofReplicas(first + number)) {
                counts.merge(rack, 1, Integer::sum);
            }
        }
        if (!counts.isEmpty()) {
            int max = Collections.max(counts.values());
            counts.values().removeIf(count -> count < max);
        }
        return List.copyOf(counts.keySet());
    }

    private void assign(List<Integer> topics, int number, int member) {
        for (int first : topics) {
            ownership.assign(first + number, member);
        }
    }
}
