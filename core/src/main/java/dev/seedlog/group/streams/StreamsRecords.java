package dev.seedlog.group.streams;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernRecords;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the records of a streams group, in Kafka's formats. {@link StreamsReplay} reads them. */
record StreamsRecords(StreamsGroup group) implements ModernRecords<TaskKey, StreamsMetadata> {

    /** The keys of the settings in a record of the group epoch. */
    static final String STANDBY_REPLICAS = "num.standby.replicas";
    static final String REQUIRED_TAGS = "rack.aware.assignment.tags";
    /** The code of the first {@link MemberState}. */
    static final int FIRST_STATE = 1;

    @Override
    public GroupRecord epoch() {
        var standbys = setting(STANDBY_REPLICAS, String.valueOf(group.standbyReplicas()));
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_METADATA, groupKey(),
                StreamsGroupMetadataValue.builder().epoch(group.epoch()).metadataHash(group.metadataHash())
                        .validatedTopologyEpoch(group.validatedTopologyEpoch())
                        .storedDescriptionTopologyEpoch(group.descriptionEpochs().stored())
                        .failedDescriptionTopologyEpoch(group.descriptionEpochs().failed())
                        .lastAssignmentConfigs(group.requiredTags().isEmpty() ? List.of(standbys)
                                : List.of(standbys, setting(REQUIRED_TAGS, group.requiredTags())))
                        .build());
    }

    private static StreamsGroupMetadataValue.LastAssignmentConfig setting(String key, String value) {
        return StreamsGroupMetadataValue.LastAssignmentConfig.builder().key(key).value(value).build();
    }

    private StreamsGroupMetadataKey groupKey() {
        return StreamsGroupMetadataKey.builder().groupId(group.id()).build();
    }

    GroupRecord topology(@Nullable StreamsTopology value) {
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_TOPOLOGY,
                StreamsGroupTopologyKey.builder().groupId(group.id()).build(), value == null ? null : value.value());
    }

    @Override
    public GroupRecord targetEpoch(@Nullable TargetEpoch value) {
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA,
                StreamsGroupTargetAssignmentMetadataKey.builder().groupId(group.id()).build(),
                value == null ? null
                        : StreamsGroupTargetAssignmentMetadataValue.builder().assignmentEpoch(value.epoch())
                                .assignmentTimestamp(value.timestampMs()).build());
    }

    @Override
    public GroupRecord member(String memberId, @Nullable StreamsMetadata value) {
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_MEMBER_METADATA,
                StreamsGroupMemberMetadataKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : StreamsGroupMemberMetadataValue.builder().instanceId(value.instanceId())
                        .rackId(value.rack()).clientId(value.client().id()).clientHost(value.client().host())
                        .rebalanceTimeoutMs(value.rebalanceTimeoutMs()).topologyEpoch(value.topologyEpoch())
                        .processId(value.processId()).userEndpoint(value.endpoint()).clientTags(value.tags()).build());
    }

    @Override
    public GroupRecord target(String memberId, @Nullable Assignment<TaskKey> value) {
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER,
                StreamsGroupTargetAssignmentMemberKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : StreamsGroupTargetAssignmentMemberValue.builder()
                        .activeTasks(targeted(value, TaskKey.Role.ACTIVE))
                        .standbyTasks(targeted(value, TaskKey.Role.STANDBY))
                        .warmupTasks(targeted(value, TaskKey.Role.WARMUP)).build());
    }

    private static List<StreamsGroupTargetAssignmentMemberValue.TaskIds> targeted(Assignment<TaskKey> tasks,
            TaskKey.Role role) {
        return TaskKey.map(tasks, role, (id, partitions, epochs) -> StreamsGroupTargetAssignmentMemberValue.TaskIds
                .builder().subtopologyId(id).partitions(partitions).build());
    }

    @Override
    public GroupRecord current(String memberId, @Nullable CurrentAssignment<TaskKey> value) {
        return new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                StreamsGroupCurrentMemberAssignmentKey.builder().groupId(group.id()).memberId(memberId).build(),
                value == null ? null : StreamsGroupCurrentMemberAssignmentValue.builder().memberEpoch(value.epoch())
                        .previousMemberEpoch(value.previousEpoch())
                        .state((byte) (FIRST_STATE + value.state().ordinal()))
                        .activeTasks(owned(value.assigned(), TaskKey.Role.ACTIVE))
                        .standbyTasks(owned(value.assigned(), TaskKey.Role.STANDBY))
                        .warmupTasks(owned(value.assigned(), TaskKey.Role.WARMUP))
                        .activeTasksPendingRevocation(owned(value.revoking(), TaskKey.Role.ACTIVE))
                        .standbyTasksPendingRevocation(owned(value.revoking(), TaskKey.Role.STANDBY))
                        .warmupTasksPendingRevocation(owned(value.revoking(), TaskKey.Role.WARMUP)).build());
    }

    /** Only active tasks commit offsets, so only they keep their assignment epochs. */
    private static List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> owned(Assignment<TaskKey> tasks,
            TaskKey.Role role) {
        return TaskKey.map(tasks, role, (id, partitions, epochs) -> StreamsGroupCurrentMemberAssignmentValue.TaskIds
                .builder().subtopologyId(id).partitions(partitions)
                .assignmentEpochs(role == TaskKey.Role.ACTIVE ? epochs : null).build());
    }

    @Override
    public List<GroupRecord> lastTombstones() {
        return List.of(new GroupRecord(CoordinatorRecordType.STREAMS_GROUP_METADATA, groupKey(), null), topology(null));
    }
}
