package dev.seedlog.group.classic;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.Command;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;

/** The classic group protocol APIs, implemented by every group type that can have classic protocol members. */
public interface ClassicApis {

    /** JoinGroup. In a classic group, the response waits for the next generation. */
    Command<GroupRecord, JoinGroupResponse> join(JoinCommand command);

    /** SyncGroup. The response waits until the assignment is committed. */
    Command<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request);

    /** Heartbeat: NONE, or REBALANCE_IN_PROGRESS if the member has to join again. */
    Command<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request);

    /** LeaveGroup. */
    Command<GroupRecord, LeaveGroupResponse> leave(String groupId, List<LeaveGroupRequest.MemberIdentity> leavers);
}
