package dev.seedlog.group.consumer;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.group.modern.TargetEpoch;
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
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Applies the records of consumer groups. Compaction removes earlier records, so any value can be the first of its
 * group or member, and a tombstone may find nothing to delete.
 */
final class ConsumerReplay {

    private final GroupStore groups;

    ConsumerReplay(GroupStore groups) {
        this.groups = groups;
    }

    void apply(GroupRecord record) {
        if (record.key() instanceof ConsumerGroupMetadataKey key) {
            if (record.value() instanceof ConsumerGroupMetadataValue value) {
                change(key.groupId(), record, group -> group.setEpoch(value.epoch(), value.metadataHash()));
            } else if (groups.find(key.groupId()) instanceof ConsumerGroup) {
                groups.remove(key.groupId());
            }
        } else if (record.key() instanceof ConsumerGroupTargetAssignmentMetadataKey key) {
            change(key.groupId(), record, group -> group.setTargetEpoch(
                    record.value() instanceof ConsumerGroupTargetAssignmentMetadataValue value
                            ? new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp())
                            : TargetEpoch.INITIAL));
        } else if (record.key() instanceof ConsumerGroupRegularExpressionKey key) {
            change(key.groupId(), record, group -> group.resolve(key.regularExpression(),
                    record.value() instanceof ConsumerGroupRegularExpressionValue value
                            ? Subscription.of(value.topics(), null).topics() : null));
        } else {
            applyToMember(record);
        }
    }

    private void applyToMember(GroupRecord record) {
        if (record.key() instanceof ConsumerGroupMemberMetadataKey key) {
            change(key.groupId(), record, group -> {
                if (record.value() instanceof ConsumerGroupMemberMetadataValue value) {
                    group.put(member(group, key.memberId()).withMetadata(group.share(metadata(value))));
                } else {
                    group.remove(key.memberId());
                }
            });
        } else if (record.key() instanceof ConsumerGroupTargetAssignmentMemberKey key) {
            changeMember(key.groupId(), key.memberId(), record, member -> member.withTarget(
                    record.value() instanceof ConsumerGroupTargetAssignmentMemberValue value ? target(value)
                            : Assignment.empty()));
        } else if (record.key() instanceof ConsumerGroupCurrentMemberAssignmentKey key) {
            changeMember(key.groupId(), key.memberId(), record, member -> member.withCurrent(
                    record.value() instanceof ConsumerGroupCurrentMemberAssignmentValue value ? current(value)
                            : CurrentAssignment.none()));
        }
    }

    /** A value replaces a group of another type, such as the classic one that earlier offsets have created. */
    private void change(String groupId, GroupRecord record, Consumer<ConsumerGroup> change) {
        ConsumerGroup group = groups.find(groupId) instanceof ConsumerGroup known ? new ConsumerGroup(known)
                : record.value() == null ? null : new ConsumerGroup(groupId);
        if (group != null) {
            change.accept(group);
            groups.put(group);
        }
    }

    private void changeMember(String groupId, String memberId, GroupRecord record,
            UnaryOperator<ModernMember<Uuid, ConsumerMetadata>> change) {
        change(groupId, record, group -> {
            if (record.value() != null || group.member(memberId) != null) {
                group.put(change.apply(member(group, memberId)));
            }
        });
    }

    private static ModernMember<Uuid, ConsumerMetadata> member(ConsumerGroup group, String memberId) {
        ModernMember<Uuid, ConsumerMetadata> known = group.member(memberId);
        return known != null ? known : ModernMember.of(memberId, ConsumerMetadata.NONE);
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
