package dev.seedlog.specs.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.group.consumer.assignor.AssignorFixtures;
import dev.seedlog.group.consumer.assignor.GroupSpec;
import dev.seedlog.group.consumer.assignor.GroupSpec.Member;
import dev.seedlog.group.consumer.assignor.GroupSpec.Topic;
import dev.seedlog.group.consumer.assignor.RangeAssignor;
import dev.seedlog.group.consumer.assignor.UniformAssignor;
import dev.seedlog.group.modern.Assignment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.PartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import org.apache.kafka.coordinator.group.modern.GroupSpecImpl;
import org.apache.kafka.coordinator.group.modern.MemberSubscriptionAndAssignmentImpl;

/** Our assignors beside Kafka's, on random groups without racks. */
class AssignorsMatchKafkaTest {
    @Provide
    Arbitrary<GroupSpec> groups() {
        return Arbitraries.randomValue(
                random -> AssignorFixtures.withRacks(AssignorFixtures.random(random, 20, 8, 20), member -> null));
    }

    @Property
    void rangeEqualsKafkas(@ForAll("groups") GroupSpec group) {
        assertEquals(assign(new org.apache.kafka.coordinator.group.assignor.RangeAssignor(), group),
                new RangeAssignor().assign(group));
    }

    @Property
    void uniformIsBetterBalancedThanKafkasOrAtLeastAsSticky(@ForAll("groups") GroupSpec group) {
        long[] ours = AssignorFixtures.cost(group, new UniformAssignor());
        List<Assignment<dev.seedlog.base.Uuid>> targets =
                assign(new org.apache.kafka.coordinator.group.assignor.UniformAssignor(), group);
        long[] kafkas = AssignorFixtures.cost(group, AssignorFixtures.owners(group, targets));
        assertTrue(Arrays.compare(ours, kafkas) <= 0, Arrays.toString(ours) + " > " + Arrays.toString(kafkas));
    }

    private static List<Assignment<dev.seedlog.base.Uuid>> assign(PartitionAssignor assignor, GroupSpec group) {
        GroupAssignment result = assignor.assign(toKafka(group), new PartitionCounts(group.topics()));
        return group.members().stream().map(member -> {
            Assignment.Builder<dev.seedlog.base.Uuid> builder = Assignment.builder(0);
            if (result.members().containsKey(member.id())) {
                result.members().get(member.id()).partitions().forEach((id, numbers) -> numbers
                        .forEach(number -> builder.add(group.topics().get(indexOf(id)).id(), number)));
            }
            Assignment<dev.seedlog.base.Uuid> target = builder.build();
            return target.equals(member.target()) ? member.target() : target;
        }).toList();
    }

    /** Kafka's assignors expect targets whose partitions exist. */
    private static GroupSpecImpl toKafka(GroupSpec group) {
        Map<String, MemberSubscriptionAndAssignmentImpl> members = new HashMap<>();
        Map<Uuid, Map<Integer, String>> owners = new HashMap<>();
        for (Member member : group.members()) {
            Set<Uuid> topics = new HashSet<>();
            Map<Uuid, Set<Integer>> target = new HashMap<>();
            for (int index : group.subscriptions().get(member.subscription())) {
                Uuid id = new Uuid(1, index);
                Topic topic = group.topics().get(index);
                topics.add(id);
                for (int number = 0; number < topic.partitionCount(); number++) {
                    if (member.target().contains(topic.id(), number)) {
                        target.computeIfAbsent(id, key -> new HashSet<>()).add(number);
                        owners.computeIfAbsent(id, key -> new HashMap<>()).put(number, member.id());
                    }
                }
            }
            members.put(member.id(), new MemberSubscriptionAndAssignmentImpl(Optional.empty(),
                    Optional.ofNullable(member.instanceId()), topics,
                    new org.apache.kafka.coordinator.group.modern.Assignment(target)));
        }
        boolean isHomogeneous = members.values().stream().map(m -> m.subscribedTopicIds()).distinct().count() == 1;
        return new GroupSpecImpl(members, isHomogeneous ? SubscriptionType.HOMOGENEOUS : SubscriptionType.HETEROGENEOUS,
                owners);
    }

    private static int indexOf(Uuid topic) {
        return (int) topic.getLeastSignificantBits();
    }

    private record PartitionCounts(List<Topic> topics) implements SubscribedTopicDescriber {
        @Override
        public int numPartitions(Uuid topic) {
            return topics.get(indexOf(topic)).partitionCount();
        }

        @Override
        public Set<String> racksForPartition(Uuid topic, int partition) {
            return Set.of();
        }
    }
}
