package dev.seedlog.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.consumer.assignor.GroupSpec.Member;
import dev.seedlog.group.consumer.assignor.GroupSpec.Topic;
import dev.seedlog.group.modern.Assignment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups for the tests of assignors, and what those tests measure in a result. */
public final class AssignorFixtures {
    private static final List<String> RACKS = List.of("a", "b", "c");

    private AssignorFixtures() {
    }

    static Uuid id(int topic) {
        return new Uuid(1, topic);
    }

    /** Topics whose partitions have one replica each, in the racks a, b and c by turns. */
    static List<Topic> topics(int... partitionCounts) {
        return IntStream.range(0, partitionCounts.length).mapToObj(
                topic -> new Topic(id(topic), partitionCounts[topic], number -> List.of(RACKS.get(number % 3))))
                .toList();
    }

    /** A group of new members, one for each subscription. */
    static GroupSpec group(List<Topic> topics, int[]... subscriptions) {
        return new GroupSpec(topics, List.of(subscriptions), IntStream.range(0, subscriptions.length)
                .mapToObj(i -> new Member("m%05d".formatted(i), null, null, i, Assignment.empty())).toList());
    }

    /** A group of new members that subscribe to all topics. */
    static GroupSpec group(List<Topic> topics, int memberCount) {
        return group(topics,
                Collections.nCopies(memberCount, IntStream.range(0, topics.size()).toArray()).toArray(int[][]::new));
    }

    /** Members beyond the end of the list get no target. */
    static GroupSpec withTargets(GroupSpec group, List<Assignment<Uuid>> targets) {
        return mapMembers(group, (i, member) -> new Member(member.id(), member.instanceId(), member.rack(),
                member.subscription(), i < targets.size() ? targets.get(i) : Assignment.empty()));
    }

    public static GroupSpec withRacks(GroupSpec group, IntFunction<@Nullable String> racks) {
        return mapMembers(group, (i, member) -> new Member(member.id(), member.instanceId(), racks.apply(i),
                member.subscription(), member.target()));
    }

    static GroupSpec withInstanceIds(GroupSpec group, IntFunction<@Nullable String> ids) {
        return mapMembers(group, (i, member) -> new Member(member.id(), ids.apply(i), member.rack(),
                member.subscription(), member.target()));
    }

    private static GroupSpec mapMembers(GroupSpec group, BiFunction<Integer, Member, Member> mapper) {
        return new GroupSpec(group.topics(), group.subscriptions(), IntStream.range(0, group.members().size())
                .mapToObj(i -> mapper.apply(i, group.members().get(i))).toList());
    }

    /** A group with stale targets that do not overlap. Half of these groups have racks, a third one subscription. */
    public static GroupSpec random(Random random, int maxMembers, int maxTopics, int maxPartitions) {
        List<Topic> topics = new ArrayList<>();
        for (int topic = random.nextInt(maxTopics); topic >= 0; topic--) {
            List<List<String>> racks = Stream.generate(() -> RACKS.stream().filter(r -> random.nextBoolean()).toList())
                    .limit(1 + random.nextInt(maxPartitions)).toList();
            topics.add(new Topic(id(topics.size()), racks.size(), racks::get));
        }
        List<int[]> subscriptions = Stream
                .generate(() -> IntStream.range(0, topics.size()).filter(topic -> random.nextInt(5) < 3).toArray())
                .limit(random.nextInt(3) == 0 ? 1 : maxMembers).toList();
        int memberCount = 1 + random.nextInt(maxMembers);
        List<Assignment.Builder<Uuid>> targets = Stream.generate(() -> Assignment.<Uuid>builder(0))
                .limit(memberCount + 1).toList();
        int owners = 1 + random.nextInt(memberCount + 1);
        for (int topic = 0; topic <= topics.size(); topic++) {
            for (int number = -1; number <= maxPartitions; number++) {
                targets.get(memberCount - random.nextInt(owners)).add(id(topic), number);
            }
        }
        boolean hasRacks = random.nextBoolean();
        return new GroupSpec(topics, subscriptions, IntStream.range(0, memberCount)
                .mapToObj(i -> new Member("m%05d".formatted(i), random.nextInt(3) == 0 ? "i" + random.nextLong() : null,
                        hasRacks && random.nextInt(5) > 0 ? RACKS.get(random.nextInt(3)) : null,
                        random.nextInt(subscriptions.size()), targets.get(i).build()))
                .toList());
    }

    static int[] subscribers(GroupSpec group, int topic) {
        return IntStream.range(0, group.members().size()).filter(member -> Arrays
                .binarySearch(group.subscriptions().get(group.members().get(member).subscription()), topic) >= 0)
                .toArray();
    }

    /** Checks the contract of {@link Assignor}, and returns the owner of each partition of each subscribed topic. */
    public static int[][] owners(GroupSpec group, List<Assignment<Uuid>> targets) {
        assertEquals(group.members().size(), targets.size());
        int[][] subscribers = new int[group.topics().size()][];
        int[][] owners = new int[subscribers.length][];
        Arrays.setAll(subscribers, topic -> subscribers(group, topic));
        Arrays.setAll(owners, topic -> GroupIndex
                .noneFor(subscribers[topic].length == 0 ? 0 : group.topics().get(topic).partitionCount()));
        for (int member = 0; member < targets.size(); member++) {
            Assignment<Uuid> target = targets.get(member);
            Assignment<Uuid> last = group.members().get(member).target();
            assertEquals(target.equals(last), target == last, "an unchanged target is the same object");
            for (int i = 0; i < target.size(); i++) {
                int topic = (int) target.topic(i).leastSignificantBits();
                assertTrue(Arrays.binarySearch(subscribers[topic], member) >= 0, "the owner subscribes");
                assertEquals(GroupIndex.NONE, owners[topic][target.partition(i)], "a second owner");
                owners[topic][target.partition(i)] = member;
            }
        }
        assertTrue(Stream.of(owners).flatMapToInt(IntStream::of).allMatch(owner -> owner >= 0), "all have an owner");
        return owners;
    }

    /** The sum of the squared loads, the number of partitions with a new owner, and the number in another rack. */
    public static long[] cost(GroupSpec group, int[][] owners) {
        long[] cost = new long[3];
        int[] loads = new int[group.members().size()];
        for (int topic = 0; topic < owners.length; topic++) {
            for (int number = 0; number < owners[topic].length; number++) {
                Member owner = group.members().get(owners[topic][number]);
                List<String> racks = group.topics().get(topic).racks().apply(number);
                cost[0] += 2L * loads[owners[topic][number]]++ + 1;
                cost[1] += owner.target().contains(id(topic), number) ? 0 : 1;
                cost[2] += owner.rack() != null && racks.contains(owner.rack()) ? 0 : 1;
            }
        }
        return cost;
    }

    public static long[] cost(GroupSpec group, Assignor assignor) {
        return cost(group, owners(group, assignor.assign(group)));
    }
}
