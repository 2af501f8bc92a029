package dev.seedlog.group.streams;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernReplay;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.StreamsGroupMetadataKey;
import dev.seedlog.wire.coordinator.StreamsGroupMetadataValue;
import dev.seedlog.wire.coordinator.StreamsGroupTargetAssignmentMemberKey;
import dev.seedlog.wire.coordinator.StreamsGroupTargetAssignmentMemberValue;
import dev.seedlog.wire.coordinator.StreamsGroupTargetAssignmentMetadataKey;
import dev.seedlog.wire.coordinator.StreamsGroupTargetAssignmentMetadataValue;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyKey;
import dev.seedlog.wire.coordinator.StreamsGroupTopologyValue;
import java.util.List;
import java.util.stream.Stream;

/** Rebuilds streams group state from {@code __consumer_offsets} records. */
final class StreamsReplay extends ModernReplay<TaskKey, StreamsMetadata, StreamsGroup> {

    StreamsReplay(GroupStore groups) {
        super(groups, StreamsGroup.class, StreamsMetadata.NONE);
    }

    @Override
    protected StreamsGroup create(String groupId) {
        return new StreamsGroup(groupId);
    }

    @Override
    protected StreamsGroup copy(StreamsGroup group) {
        return new StreamsGroup(group);
    }

    void apply(GroupRecord record) {
        WireMessage any = record.value();
        if (record.key() instanceof StreamsGroupMetadataKey key) {
            if (any instanceof StreamsGroupMetadataValue value) {
                change(key.groupId(), false, group -> {
                    group.setEpoch(value.epoch(), value.metadataHash());
                    group.setAssignmentInput(value.validatedTopologyEpoch(), standbyReplicas(value),
                            setting(value, StreamsRecords.REQUIRED_TAGS));
                    group.setDescriptionEpochs(new StreamsGroup.DescriptionEpochs(
                            value.storedDescriptionTopologyEpoch(), value.failedDescriptionTopologyEpoch()));
                });
            } else {
                delete(key.groupId());
            }
        } else if (record.key() instanceof StreamsGroupTopologyKey key) {
            change(key.groupId(), any == null,
                    group -> group
                            .setTopology(any instanceof StreamsGroupTopologyValue value ? new StreamsTopology(value)
                                    : null));
        } else if (record.key() instanceof StreamsGroupTargetAssignmentMetadataKey key) {
            setTargetEpoch(key.groupId(), any instanceof StreamsGroupTargetAssignmentMetadataValue value
                    ? new TargetEpoch(value.assignmentEpoch(), value.assignmentTimestamp()) : null);
        } else if (record.key() instanceof StreamsGroupMemberMetadataKey key) {
            setMetadata(key.groupId(), key.memberId(),
                    any instanceof StreamsGroupMemberMetadataValue value ? metadata(value) : null);
        } else if (record.key() instanceof StreamsGroupTargetAssignmentMemberKey key) {
            setTarget(key.groupId(), key.memberId(),
                    any instanceof StreamsGroupTargetAssignmentMemberValue value ? target(value) : null);
        } else if (record.key() instanceof StreamsGroupCurrentMemberAssignmentKey key) {
            setCurrent(key.groupId(), key.memberId(),
                    any instanceof StreamsGroupCurrentMemberAssignmentValue value ? current(value) : null);
        }
    }

    private static int standbyReplicas(StreamsGroupMetadataValue value) {
        String text = setting(value, StreamsRecords.STANDBY_REPLICAS);
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : StreamsGroup.NONE;
    }

    /** A setting at the group epoch; empty if the record does not contain it. */
    private static String setting(StreamsGroupMetadataValue value, String key) {
        return Stream.ofNullable(value.lastAssignmentConfigs()).flatMap(List::stream)
                .filter(config -> config.key().equals(key))
                .map(StreamsGroupMetadataValue.LastAssignmentConfig::value).findFirst().orElse("");
    }

    private static StreamsMetadata metadata(StreamsGroupMemberMetadataValue value) {
        return new StreamsMetadata(value.instanceId(), value.rackId(),
                new ClientIdentity(value.clientId(), value.clientHost()), value.rebalanceTimeoutMs(),
                value.topologyEpoch(), value.processId(), value.userEndpoint(), value.clientTags());
    }

    private static Assignment<TaskKey> target(StreamsGroupTargetAssignmentMemberValue value) {
        var byRole = List.of(value.activeTasks(), value.standbyTasks(), value.warmupTasks());
        Assignment.Builder<TaskKey> target = Assignment.builder(0);
        for (TaskKey.Role role : TaskKey.Role.values()) {
            byRole.get(role.ordinal())
                    .forEach(tasks -> target.addAll(new TaskKey(role, tasks.subtopologyId()), tasks.partitions()));
        }
        return target.build();
    }

    private static CurrentAssignment<TaskKey> current(StreamsGroupCurrentMemberAssignmentValue value) {
        return new CurrentAssignment<>(value.memberEpoch(), value.previousMemberEpoch(),
                MemberState.of(value.state() - StreamsRecords.FIRST_STATE),
                owned(List.of(value.activeTasks(), value.standbyTasks(), value.warmupTasks()), value.memberEpoch()),
                owned(List.of(value.activeTasksPendingRevocation(), value.standbyTasksPendingRevocation(),
                        value.warmupTasksPendingRevocation()), value.memberEpoch()));
    }

    private static Assignment<TaskKey> owned(List<List<StreamsGroupCurrentMemberAssignmentValue.TaskIds>> byRole,
            int memberEpoch) {
        Assignment.Builder<TaskKey> owned = Assignment.builder(0);
        for (TaskKey.Role role : TaskKey.Role.values()) {
            byRole.get(role.ordinal()).forEach(tasks -> owned.addRecorded(new TaskKey(role, tasks.subtopologyId()),
                    tasks.partitions(), tasks.assignmentEpochs(), memberEpoch));
        }
        return owned.build();
    }
}
