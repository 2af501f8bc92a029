package dev.seedlog.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.consumer.assignor.GroupSpec.Topic;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.wire.IntList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UniformAssignorTest {
    private final Assignor assignor = new UniformAssignor();

    static void assertBalanced(GroupSpec group, List<Assignment<Uuid>> targets) {
        int[][] owners = AssignorFixtures.owners(group, targets);
        for (int topic = 0; topic < owners.length; topic++) {
            int max = IntStream.of(owners[topic]).map(member -> targets.get(member).size()).max().orElse(0);
            assertTrue(IntStream.of(AssignorFixtures.subscribers(group, topic))
                    .allMatch(m -> targets.get(m).size() >= max - 1));
        }
    }

    @Test
    void aGroupWithoutMembersOrTopicsGetsNothing() {
        assertEquals(List.of(), assignor.assign(AssignorFixtures.group(AssignorFixtures.topics(), 0)));
        assertEquals(List.of(Assignment.empty()),
                assignor.assign(AssignorFixtures.group(AssignorFixtures.topics(), 1)));
    }

    @Test
    void eachTopicIsSpreadOverNewMembers() {
        GroupSpec group = AssignorFixtures.group(AssignorFixtures.topics(3, 3, 3), 3);
        assertEquals("[[0, 1, 2], [0, 1, 2], [0, 1, 2]]",
                Arrays.deepToString(AssignorFixtures.owners(group, assignor.assign(group))));
    }

    @Test
    void aSecondMemberGetsAPartOfEachTopic() {
        List<Topic> topics = AssignorFixtures.topics(20, 20, 20, 20);
        GroupSpec group = AssignorFixtures.withTargets(AssignorFixtures.group(topics, 2),
                assignor.assign(AssignorFixtures.group(topics, 1)));
        for (int[] owners : AssignorFixtures.owners(group, assignor.assign(group))) {
            assertEquals(2, IntStream.of(owners).distinct().count());
        }
    }

    @Test
    void aJoinMovesOnlyTheShareOfTheNewMember() {
        List<Topic> topics = AssignorFixtures.topics(30_000, 20_000);
        GroupSpec group = AssignorFixtures.withTargets(AssignorFixtures.group(topics, 100),
                assignor.assign(AssignorFixtures.group(topics, 99)));
        assertBalanced(group, assignor.assign(group));
        assertEquals(500, AssignorFixtures.cost(group, assignor)[1]);
    }

    @Test
    void theBudgetSufficesWhenThousandsJoinFiveMembersWithNestedSubscriptions() {
        List<Topic> topics = AssignorFixtures.topics(IntStream.generate(() -> 1_000).limit(100).toArray());
        int[][] subscriptions = IntStream.range(0, 5_000).mapToObj(i -> IntStream.range(0, 20 + i % 5 * 20).toArray())
                .toArray(int[][]::new);
        GroupSpec group = AssignorFixtures.withTargets(AssignorFixtures.group(topics, subscriptions),
                assignor.assign(AssignorFixtures.group(topics, Arrays.copyOf(subscriptions, 5))));
        assertBalanced(group, assignor.assign(group));
    }

    @Test
    void aChainOfMovesBalancesWhatNoSingleMoveCan() {
        GroupSpec group = AssignorFixtures.withTargets(
                AssignorFixtures.group(AssignorFixtures.topics(3, 3), new int[] {0}, new int[] {0, 1}, new int[] {1}),
                List.of(target(0, 0, 1, 2), target(1, 0, 1), target(1, 2)));
        assertEquals(List.of(2, 2, 2), assignor.assign(group).stream().map(Assignment::size).toList());
        assertEquals(2, AssignorFixtures.cost(group, assignor)[1]);
    }

    @Test
    void aGroupThatIsTooLargeForASearchStillUsesRacks() {
        GroupSpec group = AssignorFixtures.withRacks(AssignorFixtures.group(AssignorFixtures.topics(30_000), 30),
                member -> List.of("c", "a", "b").get(member / 10));
        assertEquals(0, AssignorFixtures.cost(group, assignor)[2]);
    }

    @Test
    void aPartitionStaysInTheWrongRack() {
        GroupSpec group = AssignorFixtures.withRacks(AssignorFixtures.group(AssignorFixtures.topics(2), 2),
                List.of("a", "b")::get);
        List<Assignment<Uuid>> crossed = List.of(target(0, 1), target(0, 0));
        assertEquals(crossed, assignor.assign(AssignorFixtures.withTargets(group, crossed)));
    }

    @Test
    void singleMovesEndWithTheirBudget() {
        GroupSpec line = line();
        GroupIndex group = new GroupIndex(line);
        Ownership ownership = new Ownership(group);
        GreedyBalancer balancer = new GreedyBalancer(group, ownership, new Racks(group));
        balancer.rebalance(new WorkBudget(100_000));
        long limited = AssignorFixtures.cost(line, AssignorFixtures.owners(line, ownership.targets()))[0];
        balancer.rebalance(WorkBudget.unlimited());
        assertBalanced(line, ownership.targets());
        assertTrue(AssignorFixtures.cost(line, AssignorFixtures.owners(line, ownership.targets()))[0] < limited);
    }

    @Test
    void chainsEndWithTheirBudget() {
        GroupSpec line = line();
        GroupIndex group = new GroupIndex(line);
        Ownership ownership = new Ownership(group);
        assertFalse(new ChainOptimizer(group, ownership, null, new WorkBudget(ChainOptimizer.MAX_STEPS)).optimize());
        AssignorFixtures.owners(line, ownership.targets());
    }

    @Test
    void singleMovesBalanceWhatRacksAndAnUnfinishedSearchLeave() {
        List<Topic> topics = AssignorFixtures.topics(new Random(1).ints(201, 100, 130).toArray());
        int[][] subscriptions = IntStream.range(0, 600).mapToObj(i -> new int[] {i / 3, i / 3 + 1})
                .toArray(int[][]::new);
        GroupSpec group =
                AssignorFixtures.withRacks(AssignorFixtures.group(topics, subscriptions), i -> i % 3 == 0 ? "a" : "b");
        assertBalanced(group, assignor.assign(group));
    }

    /** Each member shares a topic with the next. The first has two topics, so its surplus must pass all others. */
    private static GroupSpec line() {
        int size = 100;
        int[] numbers = IntStream.range(0, size).toArray();
        int[][] subscriptions = IntStream.range(0, size).mapToObj(i -> new int[] {i, i + 1}).toArray(int[][]::new);
        List<Topic> topics = AssignorFixtures.topics(IntStream.generate(() -> size).limit(size + 1).toArray());
        return AssignorFixtures.withTargets(AssignorFixtures.group(topics, subscriptions), IntStream.range(0, size)
                .mapToObj(i -> target(i + 1, numbers).plus(i == 0 ? target(0, numbers) : Assignment.empty())).toList());
    }

    private static Assignment<Uuid> target(int topic, int... numbers) {
        return Assignment.<Uuid>builder(0).addAll(AssignorFixtures.id(topic), IntList.of(numbers)).build();
    }
}
