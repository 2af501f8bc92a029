package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The owner of each partition while an assignor works. At first, each member owns the valid part of its target. */
final class Ownership {
    private final GroupIndex group;
    private final int[] previousOwners;
    private final int[] owners;
    private final int[] loads;
    /** For each member, how many partitions it owns that it owned at first. */
    private final int[] keptCounts;

    /**
     * All owned partitions, sorted by owner and number.
     *
     * @param starts the index of each member's first partition, and then the number of all
     */
    record ByOwner(int[] partitions, int[] starts) {
    }

    Ownership(GroupIndex group) {
        this.group = group;
        previousOwners = GroupIndex.noneFor(group.partitionCount());
        loads = new int[group.memberCount()];
        Map<Uuid, Integer> subscribed = new LinkedHashMap<>();
        for (Cohort cohort : group.cohorts()) {
            subscribed.clear();
            for (int topic : cohort.topics()) {
                subscribed.put(group.topic(topic).id(), topic);
            }
            for (int member : cohort.members()) {
                claimTarget(member, subscribed);
            }
        }
        owners = previousOwners.clone();
        keptCounts = loads.clone();
    }

    /** Of two members that have a partition in their targets, the first keeps it. */
    private void claimTarget(int member, Map<Uuid, Integer> subscribed) {
        Assignment<Uuid> target = group.member(member).target();
        for (int i = 0; i < target.size(); i++) {
            Integer topic = subscribed.get(target.topic(i));
            int number = target.partition(i);
            if (topic != null && number >= 0 && number < group.partitionCount(topic)) {
                int partition = group.firstPartition(topic) + number;
                if (previousOwners[partition] == GroupIndex.NONE) {
                    previousOwners[partition] = member;
                    loads[member]++;
                }
            }
        }
    }

    /** The owner of a partition, or {@link GroupIndex#NONE}. */
    int owner(int partition) {
        return owners[partition];
    }

    /** The first owner of a partition, or {@link GroupIndex#NONE}. */
    int previousOwner(int partition) {
        return previousOwners[partition];
    }

    boolean hasMoved(int partition) {
        return owners[partition] != previousOwners[partition];
    }

    /** The number of partitions that a member owns. */
    int load(int member) {
        return loads[member];
    }

    void assign(int partition, int member) {
        if (owners[partition] != GroupIndex.NONE) {
            count(partition, -1);
        }
        owners[partition] = member;
        count(partition, 1);
    }

    private void count(int partition, int change) {
        loads[owners[partition]] += change;
        if (!hasMoved(partition)) {
            keptCounts[owners[partition]] += change;
        }
    }

    /** A snapshot. Each partition must have an owner. */
    ByOwner byOwner() {
        int[] starts = new int[loads.length + 1];
        for (int member = 1; member < loads.length; member++) {
            starts[member + 1] = starts[member] + loads[member - 1];
        }
        // Each entry advances from the start of the member before it to the start of its own member.
        int[] partitions = new int[owners.length];
        for (int partition = 0; partition < owners.length; partition++) {
            partitions[starts[owners[partition] + 1]++] = partition;
        }
        return new ByOwner(partitions, starts);
    }

    /** The result of {@link Assignor#assign}. Each partition must have an owner. */
    List<Assignment<Uuid>> targets() {
        ByOwner byOwner = byOwner();
        List<Assignment<Uuid>> targets = new ArrayList<>(loads.length);
        for (int member = 0; member < loads.length; member++) {
            Assignment<Uuid> last = group.member(member).target();
            if (keptCounts[member] == last.size() && loads[member] == last.size()) {
                targets.add(last);
            } else {
                // A member can also get all of its target back if that overlapped another.
                Assignment<Uuid> target = target(member, byOwner);
                targets.add(target.equals(last) ? last : target);
            }
        }
        return targets;
    }

    private Assignment<Uuid> target(int member, ByOwner byOwner) {
        Assignment.Builder<Uuid> target = Assignment.builder(loads[member]);
        for (int i = byOwner.starts()[member]; i < byOwner.starts()[member + 1]; i++) {
            int partition = byOwner.partitions()[i];
            int topic = group.topicOf(partition);
            target.add(group.topic(topic).id(), partition - group.firstPartition(topic));
        }
        return target.build();
    }
}
