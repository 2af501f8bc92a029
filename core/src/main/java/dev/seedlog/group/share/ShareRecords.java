package dev.seedlog.group.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.ModernRecords;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.ShareGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataValue.TopicInfo;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMemberValue;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMetadataValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the records of a share group, in Kafka's formats. {@link ShareReplay} reads them. */
record ShareRecords(ShareGroup group) implements ModernRecords<Uuid, ShareMetadata> {

    @Override
    public GroupRecord epoch() {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_METADATA, groupKey(),
                ShareGroupMetadataValue.builder().epoch(group.epoch()).metadataHash(group.metadataHash()).build());
    }

    private ShareGroupMetadataKey groupKey() {
        return ShareGroupMetadataKey.builder().groupId(group.id()).build();
    }

    @Override
    public GroupRecord targetEpoch(@Nullable TargetEpoch value) {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_METADATA,
                ShareGroupTargetAssignmentMetadataKey.builder().groupId(group.id()).build(),
                value == null ? null : ShareGroupTargetAssignmentMetadataValue.builder()
                        .assignmentEpoch(value.epoch()).assignmentTimestamp(value.timestampMs()).build());
    }

    @Override
    public GroupRecord member(String memberId, @Nullable ShareMetadata value) {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_MEMBER_METADATA,
                ShareGroupMemberMetadataKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : ShareGroupMemberMetadataValue.builder().rackId(value.rack())
                        .clientId(value.client().id()).clientHost(value.client().host())
                        .subscribedTopicNames(value.topics()).build());
    }

    @Override
    public GroupRecord target(String memberId, @Nullable Assignment<Uuid> value) {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER,
                ShareGroupTargetAssignmentMemberKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : ShareGroupTargetAssignmentMemberValue.builder()
                        .topicPartitions(value.mapTopics(
                                (topic, partitions, epochs) -> ShareGroupTargetAssignmentMemberValue.TopicPartition
                                        .builder().topicId(topic).partitions(partitions).build()))
                        .build());
    }

    @Override
    public GroupRecord current(String memberId, @Nullable CurrentAssignment<Uuid> value) {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                ShareGroupCurrentMemberAssignmentKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : ShareGroupCurrentMemberAssignmentValue.builder().memberEpoch(value.epoch())
                        .previousMemberEpoch(value.previousEpoch()).state((byte) value.state().ordinal())
                        .assignedPartitions(value.assigned().mapTopics(
                                (topic, partitions, epochs) -> ShareGroupCurrentMemberAssignmentValue.TopicPartitions
                                        .builder().topicId(topic).partitions(partitions).build()))
                        .build());
    }

    GroupRecord states(@Nullable StatePartitions value) {
        return new GroupRecord(CoordinatorRecordType.SHARE_GROUP_STATE_PARTITION_METADATA,
                ShareGroupStatePartitionMetadataKey.builder().groupId(group.id()).build(),
                value == null ? null : ShareGroupStatePartitionMetadataValue.builder()
                        .initializingTopics(named(value.initializing(), value))
                        .initializedTopics(named(value.initialized(), value))
                        .deletingTopics(value.deleting().stream().map(id -> TopicInfo.builder().topicId(id)
                                .topicName(requireNonNull(value.names().get(id))).build()).toList())
                        .build());
    }

    private static List<TopicPartitionsInfo> named(Assignment<Uuid> partitions, StatePartitions states) {
        return partitions.mapTopics((id, numbers, epochs) -> TopicPartitionsInfo.builder().topicId(id)
                .topicName(requireNonNull(states.names().get(id))).partitions(numbers).build());
    }

    @Override
    public List<GroupRecord> lastTombstones() {
        return List.of(states(null), new GroupRecord(CoordinatorRecordType.SHARE_GROUP_METADATA, groupKey(), null));
    }
}
