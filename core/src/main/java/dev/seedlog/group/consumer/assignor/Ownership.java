package dev.seedlog.group.consumer.assignor;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Tracks the owner of each partition while an assignor runs. Initially, each member owns those partitions of its
 * previous target assignment that are still valid.
 */
final class Ownership {
    private final GroupIndex group;
    private final int[] previousOwners;
    private final int[] owners;
    private final int[] loads;
    /** For each member, how many partitions it owns that it owned at first. */
    private final int[] keptCounts;
    /** The size of each member's last target. */
    private final int[] lastSizes;

    /**
     * Partitions sorted by owner and then by partition index.
     *
     * @param starts the position of each member's first partition, followed by the total number of partitions
     */
    record ByOwner(int[] partitions, int[] starts) {
    }

    Ownership(GroupIndex group) {
        this.group = group;
        previousOwners = GroupIndex.noneFor(group.partitionCount());
        loads = new int[group.memberCount()];
        TopicTable topics = group.topicTable();
        int[] lastCohortOfTopic = GroupIndex.noneFor(group.topicCount());
        for (int cohort = 0; cohort < group.cohorts().size(); cohort++) {
            for (int topic : group.cohorts().get(cohort).topics()) {
                lastCohortOfTopic[topic] = cohort;
            }
            for (int member : group.cohorts().get(cohort).members()) {
                loads[member] = claimTarget(member, topics, lastCohortOfTopic);
            }
        }
        owners = previousOwners.clone();
        keptCounts = loads.clone();
        lastSizes = new int[loads.length];
        Arrays.setAll(lastSizes, member -> group.member(member).target().size());
    }

    /** Returns the number of valid partitions. Of two members with a partition in their targets, the first keeps it. */
    private int claimTarget(int member, TopicTable topics, int[] lastCohortOfTopic) {
        Assignment<Uuid> target = group.member(member).target();
        int cohort = group.cohortOf(member);
        int claimed = 0;
        for (int i = 0; i < target.size(); i++) {
            int topic = topics.indexOf(target.topic(i));
            int number = target.partition(i);
            boolean isSubscribed = topic != GroupIndex.NONE && lastCohortOfTopic[topic] == cohort;
            if (isSubscribed && number >= 0 && number < group.partitionCount(topic)) {
                int partition = group.firstPartition(topic) + number;
                if (previousOwners[partition] == GroupIndex.NONE) {
                    previousOwners[partition] = member;
                    claimed++;
                }
            }
        }
        return claimed;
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

    /** A snapshot in which only the selected members have partitions. Each partition must have an owner. */
    ByOwner byOwner(IntPredicate selection) {
        int[] starts = new int[loads.length + 1];
        int[] next = new int[loads.length];
        for (int member = 0; member < loads.length; member++) {
            boolean isSelected = selection.test(member);
            next[member] = isSelected ? starts[member] : GroupIndex.NONE;
            starts[member + 1] = starts[member] + (isSelected ? loads[member] : 0);
        }
        int[] partitions = new int[starts[loads.length]];
        for (int partition = 0; partition < owners.length; partition++) {
            if (next[owners[partition]] != GroupIndex.NONE) {
                partitions[next[owners[partition]]++] = partition;
            }
        }
        return new ByOwner(partitions, starts);
    }

    /** The result of {@link Assignor#assign}. Each partition must have an owner. */
    List<Assignment<Uuid>> targets() {
        ByOwner changed = byOwner(this::hasChanged);
        List<Assignment<Uuid>> targets = new ArrayList<>(loads.length);
        for (int member = 0; member < loads.length; member++) {
            Assignment<Uuid> last = group.member(member).target();
            Assignment<Uuid> target = hasChanged(member) ? target(member, changed) : last;
            // A member whose target overlapped another can get all of it back.
            targets.add(target.equals(last) ? last : target);
        }
        return targets;
    }

    private boolean hasChanged(int member) {
        return keptCounts[member] != lastSizes[member] || loads[member] != lastSizes[member];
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
