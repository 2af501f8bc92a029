package dev.seedlog.group;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.classic.ClassicApis;
import dev.seedlog.group.classic.JoinCommand;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A client that joins a group. It sends the requests of a test and remembers the responses. */
final class Participant {

    private final GroupScenario scenario;
    private final String name;
    private String instanceId;
    private String memberId = "";
    private int generation = -1;
    private String leader = "";
    private short joinVersion = 9;
    private int sessionMs = GroupScenario.SESSION_MS;
    private int rebalanceMs = GroupScenario.REBALANCE_MS;
    private String protocolType = "consumer";
    private final List<JoinGroupRequest.JoinGroupRequestProtocol> protocols = new ArrayList<>();

    Participant(GroupScenario scenario, String name) {
        this.scenario = scenario;
        this.name = name;
        knows("range", GroupScenario.subscription("orders"));
    }

    Participant instance(String id) {
        instanceId = id;
        return this;
    }

    Participant joinVersion(int version) {
        joinVersion = (short) version;
        return this;
    }

    Participant sessionMs(int timeoutMs) {
        sessionMs = timeoutMs;
        return this;
    }

    Participant rebalanceMs(int timeoutMs) {
        rebalanceMs = timeoutMs;
        return this;
    }

    Participant protocolType(String type) {
        protocolType = type;
        return this;
    }

    /** Replaces the protocols of the client. */
    Participant knowsOnly(String protocol, BufferSlice metadata) {
        protocols.clear();
        return knows(protocol, metadata);
    }

    Participant knows(String protocol, BufferSlice metadata) {
        protocols.add(JoinGroupRequest.JoinGroupRequestProtocol.builder().name(protocol).metadata(metadata).build());
        return this;
    }

    /** Another process with a copy of this client's state. */
    Participant twin() {
        Participant twin = new Participant(scenario, name).instance(instanceId).joinVersion(joinVersion);
        twin.memberId = memberId;
        twin.generation = generation;
        return twin;
    }

    String memberId() {
        return memberId;
    }

    Participant memberId(String other) {
        memberId = other;
        return this;
    }

    int generation() {
        return generation;
    }

    Participant generation(int other) {
        generation = other;
        return this;
    }

    boolean leads() {
        return !memberId.isEmpty() && memberId.equals(leader);
    }

    RecordingReply<JoinGroupResponse> join() {
        JoinGroupRequest request = JoinGroupRequest.builder().groupId(GroupScenario.GROUP).memberId(memberId)
                .groupInstanceId(instanceId).sessionTimeoutMs(sessionMs).rebalanceTimeoutMs(rebalanceMs)
                .protocolType(protocolType).protocols(protocols).build();
        JoinCommand command = new JoinCommand(request, joinVersion, new ClientIdentity(name, "/10.0.0.1"));
        RecordingReply<JoinGroupResponse> reply =
                scenario.submit(groups -> groups.of(ClassicApis.class, GroupScenario.GROUP).join(command));
        scenario.settle();
        return reply;
    }

    /** Joins. If the response assigns a member id, it joins again with this id. */
    RecordingReply<JoinGroupResponse> joinWithId() {
        RecordingReply<JoinGroupResponse> first = join();
        if (first.isDone() && first.response().errorCode() == ErrorCode.MEMBER_ID_REQUIRED.code()) {
            memberId = first.response().memberId();
            return join();
        }
        return first;
    }

    /** Processes the response to a join. */
    JoinGroupResponse hears(RecordingReply<JoinGroupResponse> reply) {
        JoinGroupResponse response = reply.response();
        if (response.errorCode() != 0) {
            throw new AssertionError(name + " could not join: " + ErrorCode.forCode(response.errorCode()));
        }
        memberId = response.memberId();
        generation = response.generationId();
        leader = response.leader();
        return response;
    }

    RecordingReply<SyncGroupResponse> sync() {
        return sync(Map.of());
    }

    /** Sends an assignment for each member. */
    RecordingReply<SyncGroupResponse> sync(Map<Participant, String> assignment) {
        List<SyncGroupRequest.SyncGroupRequestAssignment> assignments = new ArrayList<>();
        assignment.forEach((member, text) -> assignments.add(SyncGroupRequest.SyncGroupRequestAssignment.builder()
                .memberId(member.memberId).assignment(GroupScenario.bytes(text)).build()));
        return syncRaw(assignments, protocolType, protocols.get(0).name());
    }

    RecordingReply<SyncGroupResponse> syncRaw(List<SyncGroupRequest.SyncGroupRequestAssignment> assignments,
            String type,
            String protocol) {
        SyncGroupRequest request = SyncGroupRequest.builder().groupId(GroupScenario.GROUP).memberId(memberId)
                .groupInstanceId(instanceId).generationId(generation).protocolType(type).protocolName(protocol)
                .assignments(assignments).build();
        RecordingReply<SyncGroupResponse> reply =
                scenario.submit(groups -> groups.of(ClassicApis.class, GroupScenario.GROUP).sync(request));
        scenario.settle();
        return reply;
    }

    ErrorCode heartbeat() {
        RecordingReply<ErrorCode> reply = beating();
        scenario.settle();
        return heartbeatError(reply);
    }

    RecordingReply<ErrorCode> beating() {
        return scenario.submit(
                groups -> groups.of(ClassicApis.class, GroupScenario.GROUP)
                        .heartbeat(HeartbeatRequest.builder().groupId(GroupScenario.GROUP)
                                .memberId(memberId).groupInstanceId(instanceId).generationId(generation).build()));
    }

    static ErrorCode heartbeatError(RecordingReply<ErrorCode> reply) {
        ErrorCode whole = rejectionOf(reply);
        return whole != ErrorCode.NONE ? whole : reply.response();
    }

    /** Leaves the group. Returns the error of this member, or that of the whole request. */
    ErrorCode leave() {
        return leaveAs(memberId, instanceId);
    }

    ErrorCode leaveAs(String asMember, String asInstance) {
        RecordingReply<LeaveGroupResponse> reply = leaving(asMember, asInstance);
        ErrorCode whole = rejectionOf(reply);
        return whole != ErrorCode.NONE ? whole : ErrorCode.forCode(reply.response().members().get(0).errorCode());
    }

    RecordingReply<LeaveGroupResponse> leaving(String asMember, String asInstance) {
        RecordingReply<LeaveGroupResponse> reply =
                scenario.submit(groups -> groups.of(ClassicApis.class, GroupScenario.GROUP).leave(GroupScenario.GROUP,
                        List.of(LeaveGroupRequest.MemberIdentity.builder().memberId(asMember)
                                .groupInstanceId(asInstance)
                                .build())));
        scenario.settle();
        return reply;
    }

    RecordingReply<OffsetCommitResponse> committing(String topic, long offset, String metadata) {
        return committing(topic, offset, metadata, -1, 9);
    }

    RecordingReply<OffsetCommitResponse> committing(String topic, long offset, String metadata, long retentionMs,
            int version) {
        OffsetCommitRequest request = OffsetCommitRequest.builder().groupId(GroupScenario.GROUP).memberId(memberId)
                .groupInstanceId(instanceId).generationIdOrMemberEpoch(generation).retentionTimeMs(retentionMs)
                .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic).partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(0)
                                .committedOffset(offset).committedMetadata(metadata).build()))
                        .build()))
                .build();
        RecordingReply<OffsetCommitResponse> reply = scenario.submit(groups -> groups.commit(request, (short) version));
        scenario.settle();
        return reply;
    }

    ErrorCode commit(String topic, long offset) {
        return outcome(committing(topic, offset, ""));
    }

    static ErrorCode outcome(RecordingReply<OffsetCommitResponse> reply) {
        ErrorCode whole = rejectionOf(reply);
        return whole != ErrorCode.NONE ? whole
                : ErrorCode.forCode(reply.response().topics().get(0).partitions().get(0).errorCode());
    }

    /** The error of a rejected request; NONE if it got a response. */
    static ErrorCode rejectionOf(RecordingReply<?> reply) {
        if (!reply.isDone()) {
            throw new AssertionError("there is no response");
        }
        return reply.isRejected() ? reply.rejection().error() : ErrorCode.NONE;
    }

    @Override
    public String toString() {
        return name;
    }
}
