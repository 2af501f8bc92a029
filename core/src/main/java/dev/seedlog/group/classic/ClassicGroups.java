package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.RandomSource;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.Groups;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.MachineTimers;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The groups of a coordinator that use the classic protocol. Each API has its own class. */
public final class ClassicGroups implements Groups {

    private final GroupConfig config;
    private final RandomSource random;
    private final MachineTimers<GroupRecord> timers;
    private final GroupStore groups;
    private final Rebalance rebalance;
    private final JoinGroup joinGroup;
    private final SyncGroup syncGroup;
    private final LeaveGroup leaveGroup;
    private final CommitPermission commitPermission;
    private final DescribeGroups describeGroups;

    /**
     * Creates it without groups.
     *
     * @param sizes counts each change of a group
     */
    public ClassicGroups(GroupConfig config, GroupEnv env, MachineTimers<GroupRecord> timers,
            GroupCoordinatorMetrics metrics, EntrySizes sizes) {
        this.config = config;
        this.random = env.random();
        this.timers = timers;
        groups = new GroupStore(sizes);
        describeGroups = new DescribeGroups(groups);
        rebalance = new Rebalance(config, groups, timers, env.probes());
        joinGroup = new JoinGroup(config, groups, rebalance);
        syncGroup = new SyncGroup(groups, rebalance, metrics);
        leaveGroup = new LeaveGroup(groups, rebalance);
        commitPermission = new CommitPermission(groups, rebalance);
    }

    /** Decides on a JoinGroup request. The response waits for the next generation. */
    public Decision<GroupRecord, JoinGroupResponse> join(JoinCommand command, DecisionPoint at) {
        return joinGroup.decide(command, command.memberId().isEmpty() ? MemberIds.randomUuid(random) : null, at);
    }

    /** Decides on a SyncGroup request. The response waits until the assignment is committed. */
    public Decision<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request, DecisionPoint at) {
        return syncGroup.sync(request, at);
    }

    /** Decides on a heartbeat: NONE, or REBALANCE_IN_PROGRESS if the member has to join again. */
    public Decision<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request, DecisionPoint at) {
        return syncGroup.heartbeat(request, at);
    }

    /** Decides on a LeaveGroup request. */
    public Decision<GroupRecord, LeaveGroupResponse> leave(String groupId,
            List<LeaveGroupRequest.MemberIdentity> leavers,
            DecisionPoint at) {
        return leaveGroup.decide(groupId, leavers, at);
    }

    /**
     * Validates the member of an OffsetCommit request, and renews its session.
     *
     * @throws dev.seedlog.machine.RejectedException if it may not commit
     */
    public void requireCommitPermission(OffsetCommitRequest request, short version,
            DecisionBuilder<GroupRecord> decision) {
        commitPermission.require(request, version, decision);
    }

    /**
     * Validates the member of a TxnOffsetCommit request.
     *
     * @throws dev.seedlog.machine.RejectedException if it may not commit
     */
    public void requireTransactionalCommitPermission(OffsetCommitRequest request) {
        commitPermission.requireInTransaction(request);
    }

    /**
     * Describes a group.
     *
     * @param knowsNotFound whether the client's version has the error for a missing group
     */
    public DescribeGroupsResponse.DescribedGroup describe(String groupId, boolean knowsNotFound) {
        return describeGroups.describe(groupId, knowsNotFound);
    }

    public List<ListGroupsResponse.ListedGroup> list(NameFilter states, NameFilter types) {
        return describeGroups.list(states, types);
    }

    /** The state of each group, by its name in responses. */
    public List<String> states() {
        List<String> states = new ArrayList<>(groups.all().size());
        groups.all().forEach(group -> states.add(group.state().text()));
        return states;
    }

    @Override
    public @Nullable Group find(String groupId) {
        return groups.find(groupId);
    }

    @Override
    public Collection<? extends Group> all() {
        return groups.all();
    }

    /** Becomes the active coordinator. All sessions restart, because this node received no heartbeats before. */
    public void activate(DecisionBuilder<GroupRecord> decision) {
        for (ClassicGroup group : groups.all()) {
            group.members().forEach(member -> rebalance.renewSession(group, member, decision));
            if (group.size() > config.maxSize()) {
                // group.max.size was lowered. The members that join first stay.
                rebalance.start(requireNonNull(groups.draft(group.id(), decision)), "group.max.size was lowered",
                        decision);
            }
        }
    }

    /** Applies a group record; {@code value} is null if the group was deleted. */
    public void apply(GroupMetadataKey key, @Nullable GroupMetadataValue value) {
        if (value != null) {
            groups.install(key.group(), value);
            return;
        }
        ClassicGroup group = groups.remove(key.group());
        if (group != null) {
            group.pendingMembers().forEach(memberId -> timers.cancel(GroupTimer.pendingMember(group, memberId)));
        }
    }

    /** Applies a committed offset, which may create a group without members. */
    public void offsetCommitted(String groupId, long timestampMs) {
        groups.findOrCreate(groupId, timestampMs);
    }

    /** The growth if a committed offset creates its group. */
    public Growth growthByOffset(String groupId) {
        return groups.find(groupId) != null ? Growth.NONE
                : Growth.between(groupId, 0, ClassicGroup.emptySizeBytes(groupId));
    }

    /** Removes all groups. */
    public void clear() {
        groups.clear();
    }
}
