package dev.seedlog.group.consumer.assignor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.IntArrayList;

/**
 * A set of members that subscribe to the same topics. Both arrays are non-empty and sorted in ascending order.
 *
 * @param topics indexes into {@link GroupSpec#topics()}
 * @param members indexes into {@link GroupSpec#members()}
 */
record Cohort(int[] topics, int[] members) {
    /** The cohorts of a group. A member without topics is in none. */
    static List<Cohort> allOf(GroupSpec group) {
        Map<int[], IntArrayList> byTopics = new TreeMap<>(Arrays::compare);
        List<IntArrayList> bySubscription = new ArrayList<>();
        for (int[] topics : group.subscriptions()) {
            bySubscription.add(byTopics.computeIfAbsent(topics, key -> new IntArrayList()));
        }
        for (int member = 0; member < group.members().size(); member++) {
            bySubscription.get(group.members().get(member).subscription()).addInt(member);
        }
        List<Cohort> cohorts = new ArrayList<>();
        byTopics.forEach((topics, members) -> {
            if (topics.length > 0 && !members.isEmpty()) {
                cohorts.add(new Cohort(topics, members.toIntArray()));
            }
        });
        return cohorts;
    }
}
