package dev.seedlog.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.consumer.assignor.GroupSpec.Member;
import dev.seedlog.group.consumer.assignor.GroupSpec.Topic;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class AssignorPropertiesTest {
    private final Assignor uniform = new UniformAssignor();
    private final Assignor range = new RangeAssignor();

    @Provide
    Arbitrary<GroupSpec> tinyGroups() {
        return Arbitraries.randomValue(random -> AssignorFixtures.random(random, 4, 3, 3));
    }

    @Provide
    Arbitrary<GroupSpec> groups() {
        return Arbitraries.randomValue(random -> AssignorFixtures.random(random, 20, 8, 20));
    }

    @Property
    void uniformFindsTheBestOfAllAssignments(@ForAll("tinyGroups") GroupSpec group) {
        int[][] owners = AssignorFixtures.owners(group, uniform.assign(group));
        String cost = Arrays.toString(AssignorFixtures.cost(group, owners));
        assertEquals(Arrays.toString(minCost(group, owners, 0, 0)), cost);
    }

    /** Tries all owners for this partition and for those after it. */
    private static long[] minCost(GroupSpec group, int[][] owners, int topic, int number) {
        if (topic == owners.length) {
            return AssignorFixtures.cost(group, owners);
        } else if (number == owners[topic].length) {
            return minCost(group, owners, topic + 1, 0);
        }
        return IntStream.of(AssignorFixtures.subscribers(group, topic)).mapToObj(member -> {
            owners[topic][number] = member;
            return minCost(group, owners, topic, number + 1);
        }).min(Arrays::compare).orElseThrow();
    }

    @Property
    void uniformLeavesNoPartitionWhoseSubscriberHasTwoFewer(@ForAll("groups") GroupSpec group) {
        UniformAssignorTest.assertBalanced(group, uniform.assign(group));
    }

    @Property
    void racksCostUniformNeitherBalanceNorStickiness(@ForAll("groups") GroupSpec group) {
        long[] with = AssignorFixtures.cost(group, uniform);
        long[] without = AssignorFixtures.cost(AssignorFixtures.withRacks(group, member -> null), uniform);
        assertEquals(List.of(without[0], without[1]), List.of(with[0], with[1]));
    }

    @Property
    void aSecondRunChangesNothing(@ForAll("groups") GroupSpec group) {
        for (Assignor assignor : List.of(uniform, range)) {
            List<Assignment<Uuid>> targets = assignor.assign(group);
            assertEquals(targets, assignor.assign(AssignorFixtures.withTargets(group, targets)));
        }
    }

    @Property
    void overlappingTargetsGetOneOwner(@ForAll("groups") GroupSpec group) {
        for (Assignor assignor : List.of(uniform, range)) {
            List<Assignment<Uuid>> targets = new ArrayList<>(assignor.assign(group));
            targets.set(0, targets.get(0).plus(targets.getLast()));
            GroupSpec overlapping = AssignorFixtures.withTargets(group, targets);
            AssignorFixtures.owners(overlapping, assignor.assign(overlapping));
        }
    }

    @Property
    void rangeBalancesEachTopicAndKeepsEqualNumbersTogether(@ForAll("groups") GroupSpec group) {
        int[][] owners = AssignorFixtures.owners(group, range.assign(group));
        for (int topic = 0; topic < owners.length; topic++) {
            int[] subscribers = AssignorFixtures.subscribers(group, topic);
            for (int member : subscribers) {
                long count = IntStream.of(owners[topic]).filter(owner -> owner == member).count();
                assertTrue(Math.abs(count * subscribers.length - owners[topic].length) < subscribers.length);
            }
            for (int other = 0; other < topic; other++) {
                if (owners[other].length == owners[topic].length
                        && Arrays.equals(subscribers, AssignorFixtures.subscribers(group, other))) {
                    assertEquals(Arrays.toString(owners[other]), Arrays.toString(owners[topic]));
                }
            }
        }
    }

    @Property
    void racksCostRangeNoStickinessWhenAMemberLeaves(@ForAll("groups") GroupSpec group) {
        List<Member> members = AssignorFixtures.withTargets(group, range.assign(group)).members();
        GroupSpec smaller = new GroupSpec(group.topics(), group.subscriptions(), members.subList(1, members.size()));
        // If topics become co-partitioned, a partition number has several previous owners, and any of them may keep it.
        Assume.that(countCopartitionedSets(smaller) == countCopartitionedSets(group));
        long[] without = AssignorFixtures.cost(AssignorFixtures.withRacks(smaller, member -> null), range);
        assertTrue(AssignorFixtures.cost(smaller, range)[1] <= without[1]);
    }

    private static long countCopartitionedSets(GroupSpec group) {
        return IntStream.range(0, group.topics().size()).mapToObj(topic -> Map.entry(
                group.topics().get(topic).partitionCount(), IntList.of(AssignorFixtures.subscribers(group, topic))))
                .distinct().count();
    }

    @Property
    void noRackIsLookedUpIfNoMemberHasOne(@ForAll("groups") GroupSpec group) {
        List<Topic> topics = group.topics().stream().map(topic -> new Topic(topic.id(), topic.partitionCount(), p -> {
            throw new AssertionError("a lookup");
        })).toList();
        GroupSpec blind =
                AssignorFixtures.withRacks(new GroupSpec(topics, group.subscriptions(), group.members()), m -> null);
        uniform.assign(blind);
        range.assign(blind);
    }
}
