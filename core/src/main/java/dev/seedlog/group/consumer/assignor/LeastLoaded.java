package dev.seedlog.group.consumer.assignor;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members with the fewest partitions. The search may miss a member whose partition count decreased after this
 * object was created.
 */
final class LeastLoaded {
    private final GroupIndex group;
    private final Ownership ownership;
    private final WorkBudget budget;
    private final int[][] membersByCohort;
    /** For each cohort, a load that none of its members is below. */
    private final int[] levels;
    /** For each cohort, the index of its first member that may still be at the level. */
    private final int[] cursors;
    private final LazyHeap allCohorts;
    private final @Nullable LazyHeap[] cohortsByTopic;

    LeastLoaded(GroupIndex group, Ownership ownership, WorkBudget budget) {
        this.group = group;
        this.ownership = ownership;
        this.budget = budget;
        membersByCohort = group.cohorts().stream().map(Cohort::members).toArray(int[][]::new);
        levels = new int[membersByCohort.length];
        Arrays.setAll(levels, cohort -> IntStream.of(membersByCohort[cohort]).map(ownership::load).min().orElseThrow());
        cursors = new int[levels.length];
        cohortsByTopic = new LazyHeap[group.topicCount()];
        allCohorts = heapOf(IntStream.range(0, levels.length).toArray());
    }

    /** The lowest load of any member with a subscription. */
    int minLoad() {
        return ownership.load(inCohort(allCohorts.peek()));
    }

    /** The least loaded subscriber of a topic. Members with equal loads take turns. */
    int subscriberOf(int topic) {
        LazyHeap cohorts = cohortsByTopic[topic];
        if (cohorts == null) {
            cohorts = heapOf(group.cohortsOf(topic));
            cohortsByTopic[topic] = cohorts;
        }
        return inCohort(cohorts.peek());
    }

    /** Frees the memory for a topic, which grows with the number of its cohorts. */
    void forget(int topic) {
        cohortsByTopic[topic] = null;
    }

    private LazyHeap heapOf(int[] cohorts) {
        return new LazyHeap(cohorts, cohort -> ownership.load(inCohort(cohort)), budget);
    }

    /** The cursor only passes a member for a partition that it owns, so all calls together take linear time. */
    private int inCohort(int cohort) {
        int[] members = membersByCohort[cohort];
        int cursor = cursors[cohort];
        while (ownership.load(members[cursor]) > levels[cohort]) {
            if (++cursor == members.length) {
                cursor = 0;
                levels[cohort]++;
            }
        }
        cursors[cohort] = cursor;
        return members[cursor];
    }
}
