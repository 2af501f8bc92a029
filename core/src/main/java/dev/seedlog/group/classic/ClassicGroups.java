package dev.seedlog.group.classic;

import dev.seedlog.env.RandomSource;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Groups;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;

/** Manages a coordinator's classic protocol groups, delegating each API to the class that handles it. */
public final class ClassicGroups implements Groups, ClassicApis {

    private final RandomSource random;
    private final StateMachineTimers<GroupRecord> timers;
    private final GroupStore groups;
    private final Rebalance rebalance;
    private final JoinGroup joinGroup;
    private final SyncGroup syncGroup;
    private final LeaveGroup leaveGroup;
    private final CommitPermission commitPermission;
    private final DescribeGroups describeGroups;

    /** Serves the classic groups in a store. */
    public ClassicGroups(GroupContext context) {
        random = context.env().random();
        timers = context.timers();
        groups = context.groups();
        describeGroups = new DescribeGroups(groups);
        rebalance = new Rebalance(context.config(), groups, timers, context.env().probes());
        joinGroup = new JoinGroup(context.config(), groups, rebalance);
        syncGroup = new SyncGroup(groups, rebalance, context.metrics());
        leaveGroup = new LeaveGroup(groups, rebalance);
        commitPermission = new CommitPermission(groups, rebalance);
    }

    @Override
    public Command<GroupRecord, JoinGroupResponse> join(JoinCommand command) {
        return at -> joinGroup.decide(command, command.memberId().isEmpty() ? MemberIds.randomUuid(random) : null, at);
    }

    @Override
    public Command<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request) {
        return at -> syncGroup.sync(request, at);
    }

    @Override
    public Command<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request) {
        return at -> syncGroup.heartbeat(request, at);
    }

    @Override
    public Command<GroupRecord, LeaveGroupResponse> leave(String groupId,
            List<LeaveGroupRequest.MemberIdentity> leavers) {
        return at -> leaveGroup.decide(groupId, leavers, at);
    }

    /**
     * DescribeGroups for a group.
     *
     * @param knowsNotFound whether the client's version has the error for a missing group
     */
    public Command<GroupRecord, DescribeGroupsResponse.DescribedGroup> describe(String groupId, boolean knowsNotFound) {
        return at -> Decision.read(describeGroups.describe(groupId, knowsNotFound));
    }

    @Override
    public String typeName() {
        return ClassicGroup.TYPE_NAME;
    }

    @Override
    public Group newGroup(String groupId, long nowMs) {
        return new ClassicGroup(groupId, nowMs);
    }

    @Override
    public void requireCommitPermission(OffsetCommitRequest request, short version,
            DecisionBuilder<GroupRecord> decision) {
        commitPermission.require(request, version, decision);
    }

    @Override
    public void requireTransactionalCommitPermission(OffsetCommitRequest request) {
        commitPermission.requireInTransaction(request);
    }

    /** All sessions restart, because this node received no heartbeats before. */
    @Override
    public void activate(String groupId, DecisionBuilder<GroupRecord> decision) {
        rebalance.resume(groups.putIfAccepted(ClassicGroup.require(groups, groupId).copy(), decision), decision);
    }

    @Override
    public void apply(GroupRecord record) {
        String groupId = ((GroupMetadataKey) record.key()).group();
        ClassicGroup known = groups.find(groupId) instanceof ClassicGroup classic ? classic : null;
        if (record.value() instanceof GroupMetadataValue value) {
            ClassicGroup group =
                    known == null ? new ClassicGroup(groupId, value.currentStateTimestamp()) : known.copy();
            group.install(value);
            groups.put(group);
        } else if (known != null) {
            groups.remove(groupId);
            known.pendingMembers().forEach(memberId -> timers.cancel(GroupTimer.pendingMember(known, memberId)));
        }
    }
}
