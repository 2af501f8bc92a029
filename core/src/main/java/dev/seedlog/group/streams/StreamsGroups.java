package dev.seedlog.group.streams;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.ModernGroups;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;

/** Manages a coordinator's Kafka Streams groups (KIP-1071). */
public final class StreamsGroups extends ModernGroups {

    public static final String TYPE_NAME = StreamsGroup.TYPE_NAME;

    /** The types of the records of these groups. */
    public static final List<CoordinatorRecordType> RECORD_TYPES = List.of(CoordinatorRecordType.STREAMS_GROUP_METADATA,
            CoordinatorRecordType.STREAMS_GROUP_MEMBER_METADATA,
            CoordinatorRecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA,
            CoordinatorRecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.STREAMS_GROUP_TOPOLOGY);

    private final GroupContext context;
    private final StreamsGroupConfig config;
    private final StreamsGroupHeartbeat heartbeat;
    private final StreamsReplay replay;

    public StreamsGroups(GroupContext context) {
        this.context = context;
        config = new StreamsGroupConfig(context.env().settings());
        heartbeat = new StreamsGroupHeartbeat(context, config);
        replay = new StreamsReplay(context.groups());
    }

    /** StreamsGroupHeartbeat. The names in its topology are valid, and the client may describe those topics. */
    public Command<GroupRecord, StreamsHeartbeatResult> heartbeat(StreamsGroupHeartbeatRequest request, short version,
            ClientIdentity client) {
        return at -> heartbeat.decide(request, version, client, at);
    }

    /** StreamsGroupDescribe for a group. */
    public Command<GroupRecord, StreamsGroupDescribeResponse.DescribedGroup> describe(String groupId) {
        return at -> Decision.read(StreamsGroupDescriber.describe(require(groupId), context.env().topics().topics()));
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public Group newGroup(String groupId, long nowMs) {
        return new StreamsGroup(groupId);
    }

    @Override
    public void apply(GroupRecord record) {
        replay.apply(record);
    }

    @Override
    public void activate(String groupId, DecisionBuilder<GroupRecord> decision) {
        StreamsDraft.of(context, config, groupId, decision).activate();
    }

    @Override
    protected StreamsGroup require(String groupId) {
        return StreamsGroup.require(context.groups(), groupId);
    }
}
