package dev.seedlog.group.consumer;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernReplay;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.ConsumerGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.ConsumerGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.ConsumerGroupMetadataKey;
import dev.seedlog.wire.coordinator.ConsumerGroupMetadataValue;
import dev.seedlog.wire.coordinator.ConsumerGroupRegularExpressionKey;
import dev.seedlog.wire.coordinator.ConsumerGroupRegularExpressionValue;
import dev.seedlog.wire.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import dev.seedlog.wire.coordinator.ConsumerGroupTargetAssignmentMemberValue;
import dev.seedlog.wire.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import dev.seedlog.wire.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import java.util.List;

/** Rebuilds consumer group state from {@code __consumer_offsets} records. */
final class ConsumerReplay extends ModernReplay<Uuid, ConsumerMetadata, ConsumerGroup> {

    ConsumerReplay(GroupStore groups) {
        super(groups, ConsumerGroup.class, ConsumerMetadata.NONE);
    }

    @Override
    protected ConsumerGroup create(String groupId) {
        return new ConsumerGroup(groupId);
    }

    @Override
    protected ConsumerGroup copy(ConsumerGroup group) {
        return new ConsumerGroup(group);
    }

    void apply(GroupRecord record) {
        WireMessage any = record.value();
        if (record.key() instanceof ConsumerGroupMetadataKey key) {
            if (any instanceof ConsumerGroupMetadataValue value) {
                change(key.groupId(), false, group -> group.setEpoch(value.epoch(), value.metadataHash()));
            } else {
                delete(key.groupId());
            }
        } else if (record.key() instanceof ConsumerGroupRegularExpressionKey key) {
            change(key.groupId(), any == null, group -> group.resolve(key.regularExpression(),
                    any instanceof ConsumerGroupRegularExpressionValue value
                            ? Subscription.of(value.topics(), null).topics() : null));
        } else if (record.key() instanceof ConsumerGroupTargetAssignmentMetadataKey key) {
            setTargetEpoch(key.groupId(), any instanceof ConsumerGroupTargetAssignmentMetadataValue value
                    ? new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp()) : null);
        } else if (record.key() instanceof ConsumerGroupMemberMetadataKey key) {
            setMetadata(key.groupId(), key.memberId(),
                    any instanceof ConsumerGroupMemberMetadataValue value ? metadata(value) : null);
        } else if (record.key() instanceof ConsumerGroupTargetAssignmentMemberKey key) {
            setTarget(key.groupId(), key.memberId(),
                    any instanceof ConsumerGroupTargetAssignmentMemberValue value ? target(value) : null);
        } else if (record.key() instanceof ConsumerGroupCurrentMemberAssignmentKey key) {
            setCurrent(key.groupId(), key.memberId(),
                    any instanceof ConsumerGroupCurrentMemberAssignmentValue value ? current(value) : null);
        }
    }

    private static ConsumerMetadata metadata(ConsumerGroupMemberMetadataValue value) {
        ConsumerGroupMemberMetadataValue.ClassicMemberMetadata classic = value.classicMemberMetadata();
        return new ConsumerMetadata(value.instanceId(), value.rackId(),
                new ClientIdentity(value.clientId(), value.clientHost()),
                Subscription.of(value.subscribedTopicNames(), value.subscribedTopicRegex()),
                value.rebalanceTimeoutMs(), value.serverAssignor(),
                classic == null ? null : new ConsumerMetadata.Classic(classic.sessionTimeoutMs(),
                        classic.supportedProtocols().stream()
                                .map(protocol -> Protocol.copyOf(protocol.name(), protocol.metadata())).toList()));
    }

    private static Assignment<Uuid> target(ConsumerGroupTargetAssignmentMemberValue value) {
        Assignment.Builder<Uuid> target = Assignment.builder(value.topicPartitions().size());
        value.topicPartitions().forEach(topic -> target.addAll(topic.topicId(), topic.partitions()));
        return target.build();
    }

    private static CurrentAssignment<Uuid> current(ConsumerGroupCurrentMemberAssignmentValue value) {
        return new CurrentAssignment<>(value.memberEpoch(), value.previousMemberEpoch(), MemberState.of(value.state()),
                owned(value.assignedPartitions(), value.memberEpoch()),
                owned(value.partitionsPendingRevocation(), value.memberEpoch()));
    }

    private static Assignment<Uuid> owned(List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics,
            int memberEpoch) {
        Assignment.Builder<Uuid> owned = Assignment.builder(topics.size());
        topics.forEach(
                topic -> owned.addRecorded(topic.topicId(), topic.partitions(), topic.assignmentEpochs(), memberEpoch));
        return owned.build();
    }
}
