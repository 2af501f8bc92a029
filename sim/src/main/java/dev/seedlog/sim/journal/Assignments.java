package dev.seedlog.sim.journal;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.sim.oracle.deadline.ClassicAssignment;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyKey;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reconstructs every group's partition assignment by replaying the group coordinators' committed records. */
public final class Assignments {
    private final TopicsImage topics;
    private final Map<String, Map<String, List<TopicPartition>>> groups = new TreeMap<>();
    private final Map<String, Map<TopicPartition, String>> lastOwners = new HashMap<>();
    private final Map<String, StreamsGroupTopologyValue> topologies = new HashMap<>();

    Assignments(TopicsImage topics, List<GroupRecord> records) {
        this.topics = topics;
        records.forEach(this::replay);
    }

    public Set<String> groups() {
        return groups.keySet();
    }

    /** Returns the assigned partitions by member id, including partitions that are pending revocation. */
    public Map<String, List<TopicPartition>> membersOf(String group) {
        return groups.computeIfAbsent(group, unseen -> new TreeMap<>());
    }

    /** Returns the member id of each partition's most recent owner. That member may have left the group. */
    public Map<TopicPartition, String> lastOwnersIn(String group) {
        return lastOwners.computeIfAbsent(group, unseen -> new HashMap<>());
    }

    private void assign(String group, String member, List<TopicPartition> partitions) {
        membersOf(group).put(member, partitions);
        partitions.forEach(partition -> lastOwnersIn(group).put(partition, member));
    }

    private void replay(GroupRecord record) {
        if (record.key() instanceof GroupMetadataKey key) {
            membersOf(key.group()).clear();
            if (record.value() instanceof GroupMetadataValue value) {
                value.members().forEach(member -> assign(key.group(), member.memberId(),
                        ClassicAssignment.partitionsIn(member.assignment()).orElse(List.of())));
            }
        } else if (record.key() instanceof ConsumerGroupCurrentMemberAssignmentKey key) {
            membersOf(key.groupId()).remove(key.memberId());
            if (record.value() instanceof ConsumerGroupCurrentMemberAssignmentValue value) {
                assign(key.groupId(), key.memberId(), partitionsOf(value));
            }
        } else if (record.key() instanceof ShareGroupCurrentMemberAssignmentKey key) {
            membersOf(key.groupId()).remove(key.memberId());
            if (record.value() instanceof ShareGroupCurrentMemberAssignmentValue value) {
                assign(key.groupId(), key.memberId(), value.assignedPartitions().stream()
                        .flatMap(owned -> partitionsOf(owned.topicId(), owned.partitions())).toList());
            }
        } else if (record.key() instanceof StreamsGroupCurrentMemberAssignmentKey key) {
            membersOf(key.groupId()).remove(key.memberId());
            if (record.value() instanceof StreamsGroupCurrentMemberAssignmentValue value) {
                assign(key.groupId(), key.memberId(), partitionsOf(key.groupId(), value));
            }
        } else if (record.key() instanceof StreamsGroupTopologyKey key
                && record.value() instanceof StreamsGroupTopologyValue value) {
            topologies.put(key.groupId(), value);
        }
    }

    private List<TopicPartition> partitionsOf(ConsumerGroupCurrentMemberAssignmentValue member) {
        return Stream.concat(member.assignedPartitions().stream(), member.partitionsPendingRevocation().stream())
                .flatMap(owned -> partitionsOf(owned.topicId(), owned.partitions())).toList();
    }

    private Stream<TopicPartition> partitionsOf(Uuid topicId, List<Integer> numbers) {
        return product(Stream.ofNullable(topics.topic(topicId)).map(TopicImage::name), numbers);
    }

    private List<TopicPartition> partitionsOf(String group, StreamsGroupCurrentMemberAssignmentValue member) {
        return Stream.concat(member.activeTasks().stream(), member.activeTasksPendingRevocation().stream())
                .flatMap(tasks -> product(inputsOf(group, tasks.subtopologyId()), tasks.partitions())).toList();
    }

    private Stream<String> inputsOf(String group, String subtopologyId) {
        return Stream.ofNullable(topologies.get(group)).flatMap(topology -> topology.subtopologies().stream())
                .filter(each -> each.subtopologyId().equals(subtopologyId))
                .flatMap(each -> Stream.concat(each.sourceTopics().stream(),
                        each.repartitionSourceTopics().stream().map(StreamsGroupTopologyValue.TopicInfo::name)));
    }

    private static Stream<TopicPartition> product(Stream<String> names, List<Integer> numbers) {
        return names.flatMap(name -> numbers.stream().map(number -> new TopicPartition(name, number)));
    }
}
