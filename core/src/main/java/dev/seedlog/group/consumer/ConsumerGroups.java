package dev.seedlog.group.consumer;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.ClassicApis;
import dev.seedlog.group.classic.JoinCommand;
import dev.seedlog.group.modern.ModernGroups;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.function.Predicate;

/** Manages a coordinator's KIP-848 consumer groups, including requests from their classic protocol members. */
public final class ConsumerGroups extends ModernGroups implements ClassicApis {

    public static final String TYPE_NAME = ConsumerGroup.TYPE_NAME;

    /** The types of the records of these groups. */
    public static final List<CoordinatorRecordType> RECORD_TYPES = List.of(
            CoordinatorRecordType.CONSUMER_GROUP_METADATA, CoordinatorRecordType.CONSUMER_GROUP_MEMBER_METADATA,
            CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_METADATA,
            CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.CONSUMER_GROUP_REGULAR_EXPRESSION);

    private final GroupContext context;
    private final ConsumerGroupConfig config;
    private final ConsumerGroupHeartbeat heartbeat;
    private final ClassicMembers classicMembers;
    private final ConsumerReplay replay;

    public ConsumerGroups(GroupContext context) {
        this.context = context;
        config = new ConsumerGroupConfig(context.env().settings());
        heartbeat = new ConsumerGroupHeartbeat(context, config);
        classicMembers = new ClassicMembers(context, config);
        replay = new ConsumerReplay(context.groups());
    }

    /**
     * Handles a ConsumerGroupHeartbeat request of the given version.
     *
     * @param mayDescribe tests whether the client may describe a topic; a long regular expression scan retains it
     *     beyond the current event loop iteration
     */
    public Command<GroupRecord, ConsumerGroupHeartbeatResponse> heartbeat(ConsumerGroupHeartbeatRequest request,
            short version, ClientIdentity client, Predicate<String> mayDescribe) {
        return at -> {
            heartbeat.validate(request, version);
            return heartbeat.decide(request, idOrNew(request.memberId()), client, mayDescribe, at);
        };
    }

    /** ConsumerGroupDescribe for a group. */
    public Command<GroupRecord, ConsumerGroupDescribeResponse.DescribedGroup> describe(String groupId) {
        return at -> {
            ConsumerGroup group = require(groupId);
            return Decision.read(ConsumerGroupDescriber.describe(group, config.assignorOf(group).name(),
                    context.env().topics().topics()));
        };
    }

    @Override
    public Command<GroupRecord, JoinGroupResponse> join(JoinCommand command) {
        return at -> classicMembers.join(command, idOrNew(command.memberId()), at);
    }

    @Override
    public Command<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request) {
        return at -> classicMembers.sync(request, at);
    }

    @Override
    public Command<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request) {
        return at -> classicMembers.heartbeat(request, at);
    }

    @Override
    public Command<GroupRecord, LeaveGroupResponse> leave(String groupId,
            List<LeaveGroupRequest.MemberIdentity> leavers) {
        return at -> classicMembers.leave(groupId, leavers, at);
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public Group newGroup(String groupId, long nowMs) {
        return new ConsumerGroup(groupId);
    }

    @Override
    public void apply(GroupRecord record) {
        replay.apply(record);
    }

    @Override
    public void activate(String groupId, DecisionBuilder<GroupRecord> decision) {
        ConsumerDraft draft = ConsumerDraft.of(context, config, groupId, decision);
        draft.startTimers();
        // The subscribed partitions count from now on, so that the next heartbeat does not grow the group.
        draft.currentMetadataHash();
        context.groups().putIfAccepted(draft.group(), decision);
        Downgrade.scheduleIfAllowed(context, config, require(groupId), draft.group().epoch(), decision);
    }

    @Override
    protected ConsumerGroup require(String groupId) {
        return ConsumerGroup.require(context.groups(), groupId);
    }

    private String idOrNew(String memberId) {
        RandomSource random = context.env().random();
        return memberId.isEmpty() ? new Uuid(random.nextLong(), random.nextLong()).toString() : memberId;
    }
}
