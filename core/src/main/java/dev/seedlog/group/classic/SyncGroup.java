package dev.seedlog.group.classic;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles SyncGroup and Heartbeat requests for classic groups. */
final class SyncGroup {

    private final GroupStore groups;
    private final Rebalance rebalance;
    private final GroupCoordinatorMetrics metrics;

    SyncGroup(GroupStore groups, Rebalance rebalance, GroupCoordinatorMetrics metrics) {
        this.groups = groups;
        this.rebalance = rebalance;
        this.metrics = metrics;
    }

    /**
     * Decides on a SyncGroup request. The response waits for the leader's assignment, which arrives with the leader's
     * own request, and for its commit.
     */
    Decision<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request, DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ClassicGroup group = groups.putIfAccepted(ClassicGroup.require(groups, request.groupId()).copy(), decision);
        Member member = group.requireMember(request.memberId(), request.groupInstanceId());
        requireGeneration(group, request.generationId());
        requireProtocol(group.protocolType(), request.protocolType());
        // A member that joined before a downgrade was told its own first protocol, and must learn of the rebalance.
        if (group.leaderId() != null || group.is(GroupState.STABLE)) {
            requireProtocol(group.protocol(), request.protocolName());
        }
        return switch (group.state()) {
            case EMPTY, DEAD -> throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
            case PREPARING_REBALANCE -> throw new RejectedException(ErrorCode.REBALANCE_IN_PROGRESS, null);
            case COMPLETING_REBALANCE -> {
                if (member.isSyncing()) {
                    decision.reject(member.waitingSync(), ErrorCode.REBALANCE_IN_PROGRESS);
                }
                group.update(member.withWaitingSync(at.request()).with(Member.Progress.SYNCED));
                if (group.isLeader(member)) {
                    assign(group, request, decision);
                }
                yield decision.deferred();
            }
            case STABLE -> {
                rebalance.renewSession(group, member, decision);
                rebalance.synced(group, member, decision);
                // The assignment may not be committed yet, so the response waits for that.
                yield decision.read(Rebalance.syncResponse(group, member));
            }
        };
    }

    /** Decides on a heartbeat. It returns REBALANCE_IN_PROGRESS if the member has to join again. */
    Decision<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request, DecisionPoint at) {
        ClassicGroup group = ClassicGroup.require(groups, request.groupId());
        Member member = group.requireMember(request.memberId(), request.groupInstanceId());
        if (group.is(GroupState.EMPTY)) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        requireGeneration(group, request.generationId());
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        rebalance.renewSession(group, member, decision);
        return group.is(GroupState.PREPARING_REBALANCE)
                ? decision.read(ErrorCode.REBALANCE_IN_PROGRESS) : decision.atomic(ErrorCode.NONE);
    }

    private void assign(ClassicGroup group, SyncGroupRequest request, DecisionBuilder<GroupRecord> decision) {
        Map<String, BufferSlice> assignments = new LinkedHashMap<>();
        for (SyncGroupRequest.SyncGroupRequestAssignment each : request.assignments()) {
            assignments.put(each.memberId(), ClassicGroup.owned(each.assignment()));
        }
        decision.append(group.toRecord(assignments, decision.at().epochMillis()));
        decision.change(metrics::rebalanceCompleted);
        for (Member member : group.members()) {
            Member assigned = member.withAssignment(assignments.getOrDefault(member.id(), BufferSlice.EMPTY))
                    .withWaitingSync(DecisionPoint.NO_REQUEST);
            group.update(assigned);
            if (member.isSyncing()) {
                decision.respond(member.waitingSync(), Rebalance.syncResponse(group, assigned));
                rebalance.renewSession(group, assigned, decision);
                rebalance.synced(group, assigned, decision);
            }
        }
    }

    private static void requireGeneration(ClassicGroup group, int generation) {
        if (generation != group.generation()) {
            throw new RejectedException(ErrorCode.ILLEGAL_GENERATION, null);
        }
    }

    private static void requireProtocol(@Nullable String expected, @Nullable String named) {
        if (named != null && expected != null && !named.equals(expected)) {
            throw new RejectedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, null);
        }
    }
}
