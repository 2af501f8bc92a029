package dev.seedlog.group.classic;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import java.util.ArrayList;
import java.util.List;

/** Handles LeaveGroup requests, sent by departing members or by an administrator removing static members (KIP-345). */
final class LeaveGroup {

    private final GroupStore groups;
    private final Rebalance rebalance;

    LeaveGroup(GroupStore groups, Rebalance rebalance) {
        this.groups = groups;
        this.rebalance = rebalance;
    }

    /** Removes members from a group. The response has an error for each unknown one. */
    Decision<GroupRecord, LeaveGroupResponse> decide(String groupId, List<LeaveGroupRequest.MemberIdentity> leavers,
            DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ClassicGroup group = groups.putIfAccepted(ClassicGroup.require(groups, groupId).copy(), decision);
        if (group.is(GroupState.DEAD)) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        List<LeaveGroupResponse.MemberResponse> responses = new ArrayList<>(leavers.size());
        int removed = 0;
        for (LeaveGroupRequest.MemberIdentity leaver : leavers) {
            ErrorCode error = remove(group, leaver, decision);
            removed += error == ErrorCode.NONE ? 1 : 0;
            responses.add(LeaveGroupResponse.MemberResponse.builder().memberId(leaver.memberId())
                    .groupInstanceId(leaver.groupInstanceId()).errorCode(error.code()).build());
        }
        if (removed > 0 && !group.is(GroupState.EMPTY)) {
            rebalance.start(group, describe(leavers, removed), decision);
        }
        return decision.atomic(LeaveGroupResponse.builder().members(responses).build());
    }

    private static String describe(List<LeaveGroupRequest.MemberIdentity> leavers, int removed) {
        if (leavers.size() > 1) {
            return removed + " members left";
        }
        LeaveGroupRequest.MemberIdentity leaver = leavers.get(0);
        String name = leaver.groupInstanceId() == null ? leaver.memberId() : leaver.groupInstanceId();
        return "member " + name + " left" + (leaver.reason() == null ? "" : ": " + leaver.reason());
    }

    private ErrorCode remove(ClassicGroup group, LeaveGroupRequest.MemberIdentity leaver,
            DecisionBuilder<GroupRecord> decision) {
        Member staticMember = group.staticMember(leaver.groupInstanceId());
        if (leaver.groupInstanceId() != null) {
            if (staticMember == null) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
            if (!leaver.memberId().isEmpty() && !leaver.memberId().equals(staticMember.id())) {
                return ErrorCode.FENCED_INSTANCE_ID;
            }
            rebalance.remove(group, staticMember, ErrorCode.UNKNOWN_MEMBER_ID, decision);
            return ErrorCode.NONE;
        }
        if (group.pendingMembers().contains(leaver.memberId())) {
            rebalance.removePendingMember(group, leaver.memberId(), decision);
            return ErrorCode.NONE;
        }
        Member member = group.member(leaver.memberId());
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        rebalance.remove(group, member, ErrorCode.UNKNOWN_MEMBER_ID, decision);
        return ErrorCode.NONE;
    }
}
