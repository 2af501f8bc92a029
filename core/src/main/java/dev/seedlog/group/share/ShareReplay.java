package dev.seedlog.group.share;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernReplay;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.ShareGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMemberValue;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import dev.seedlog.wire.coordinator.ShareGroupTargetAssignmentMetadataValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/** Rebuilds share group state from {@code __consumer_offsets} records. */
final class ShareReplay extends ModernReplay<Uuid, ShareMetadata, ShareGroup> {

    ShareReplay(GroupStore groups) {
        super(groups, ShareGroup.class, ShareMetadata.NONE);
    }

    @Override
    protected ShareGroup create(String groupId) {
        return new ShareGroup(groupId);
    }

    @Override
    protected ShareGroup copy(ShareGroup group) {
        return new ShareGroup(group);
    }

    void apply(GroupRecord record) {
        WireMessage any = record.value();
        if (record.key() instanceof ShareGroupMetadataKey key) {
            if (any instanceof ShareGroupMetadataValue value) {
                change(key.groupId(), false, group -> group.setEpoch(value.epoch(), value.metadataHash()));
            } else {
                delete(key.groupId());
            }
        } else if (record.key() instanceof ShareGroupStatePartitionMetadataKey key) {
            change(key.groupId(), any == null, group -> group.setStates(
                    any instanceof ShareGroupStatePartitionMetadataValue value ? states(value) : StatePartitions.NONE));
        } else if (record.key() instanceof ShareGroupTargetAssignmentMetadataKey key) {
            setTargetEpoch(key.groupId(), any instanceof ShareGroupTargetAssignmentMetadataValue value
                    ? new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp()) : null);
        } else if (record.key() instanceof ShareGroupMemberMetadataKey key) {
            setMetadata(key.groupId(), key.memberId(),
                    any instanceof ShareGroupMemberMetadataValue value ? metadata(value) : null);
        } else if (record.key() instanceof ShareGroupTargetAssignmentMemberKey key) {
            setTarget(key.groupId(), key.memberId(),
                    any instanceof ShareGroupTargetAssignmentMemberValue value ? target(value) : null);
        } else if (record.key() instanceof ShareGroupCurrentMemberAssignmentKey key) {
            setCurrent(key.groupId(), key.memberId(),
                    any instanceof ShareGroupCurrentMemberAssignmentValue value ? current(value) : null);
        }
    }

    private static ShareMetadata metadata(ShareGroupMemberMetadataValue value) {
        return new ShareMetadata(value.rackId(), new ClientIdentity(value.clientId(), value.clientHost()),
                ShareMetadata.sorted(value.subscribedTopicNames()));
    }

    private static Assignment<Uuid> target(ShareGroupTargetAssignmentMemberValue value) {
        Assignment.Builder<Uuid> target = Assignment.builder(0);
        value.topicPartitions().forEach(topic -> target.addAll(topic.topicId(), topic.partitions()));
        return target.build();
    }

    private static CurrentAssignment<Uuid> current(ShareGroupCurrentMemberAssignmentValue value) {
        Assignment.Builder<Uuid> assigned = Assignment.builder(0);
        value.assignedPartitions().forEach(topic -> assigned.addAll(topic.topicId(), topic.partitions()));
        return new CurrentAssignment<>(value.memberEpoch(), value.previousMemberEpoch(), MemberState.STABLE,
                assigned.build(), Assignment.empty());
    }

    private static StatePartitions states(ShareGroupStatePartitionMetadataValue value) {
        Map<Uuid, String> names = new TreeMap<>();
        value.deletingTopics().forEach(topic -> names.put(topic.topicId(), topic.topicName()));
        List<Uuid> deleting = List.copyOf(names.keySet());
        Assignment<Uuid> initializing = partitions(value.initializingTopics(), names);
        Assignment<Uuid> initialized = partitions(value.initializedTopics(), names);
        return new StatePartitions(initializing, initialized, deleting, TreePMap.<Uuid, String>empty().plusAll(names));
    }

    private static Assignment<Uuid> partitions(List<ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo> topics,
            Map<Uuid, String> names) {
        Assignment.Builder<Uuid> partitions = Assignment.builder(0);
        for (ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo topic : topics) {
            partitions.addAll(topic.topicId(), topic.partitions());
            names.put(topic.topicId(), topic.topicName());
        }
        return partitions.build();
    }
}
