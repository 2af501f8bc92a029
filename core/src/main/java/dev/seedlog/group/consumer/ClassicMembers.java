package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.group.classic.JoinCommand;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets classic protocol clients be members of a KIP-848 consumer group. JoinGroup is treated as a full consumer group
 * heartbeat, with the member epoch serving as the generation id. SyncGroup returns the member's current assignment, and
 * Heartbeat tells the member to rejoin when that assignment can change. There is no group leader, and members do not
 * wait for each other to join.
 */
final class ClassicMembers {

    private final GroupContext context;
    private final ConsumerGroupConfig config;

    ClassicMembers(GroupContext context, ConsumerGroupConfig config) {
        this.context = context;
        this.config = config;
    }

    /** Decides on a JoinGroup. {@code memberId} is that of the request, or a new one if it has none. */
    Decision<GroupRecord, JoinGroupResponse> join(JoinCommand command, String memberId, DecisionPoint at) {
        command.validate(context.config());
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ConsumerDraft draft = ConsumerDraft.of(context, config, command.groupId(), decision);
        ConsumerProtocolSubscription sent = requireSupported(draft.group(), command);
        ModernMember<Uuid, ConsumerMetadata> before = command.instanceId() != null && !command.memberId().isEmpty()
                ? draft.group().requireMember(memberId, command.instanceId())
                : draft.admit(memberId, command.instanceId(), true);
        if (command.memberId().isEmpty() && command.instanceId() == null && command.mustBringId()) {
            return Decision.immediate(JoinGroupResponse.builder().errorCode(ErrorCode.MEMBER_ID_REQUIRED.code())
                    .memberId(memberId).protocolName(null).build());
        }
        // A static member keeps its preferred assignor, because switching assignors would affect every member's
        // partitions.
        String assignor = before == null ? null : before.metadata().assignor();
        // As in Kafka, a static member that rejoins without its instance id stays static.
        String instanceId = before == null ? command.instanceId()
                : HeartbeatRules.orLast(command.instanceId(), before.metadata().instanceId());
        ModernMember<Uuid, ConsumerMetadata> member = draft.update(before, memberId,
                EmbeddedAssignments.metadata(instanceId, command.client(), sent, command.rebalanceTimeoutMs(),
                        assignor, new ConsumerMetadata.Classic(command.sessionTimeoutMs(), command.protocols())));
        draft.refreshTarget();
        member = draft.reconcile(memberId,
                before != null && before.metadata().subscription() != member.metadata().subscription(),
                member.current().epoch(), EmbeddedAssignments.claimed(sent, member.current(), topics()));
        draft.renewSession(member);
        draft.startRebalanceTimeout(member);
        draft.finish();
        return decision.splittable(JoinGroupResponse.builder().memberId(memberId).generationId(member.current().epoch())
                .protocolType(EmbeddedProtocol.TYPE).protocolName(command.protocols().get(0).name()).build());
    }

    /** Returns the subscription of a client that may join. All classic members need a protocol for the downgrade. */
    private ConsumerProtocolSubscription requireSupported(ConsumerGroup group, JoinCommand command) {
        if (config.migrationPolicy() == ConsumerGroupConfig.MigrationPolicy.DISABLED
                || !command.protocolType().equals(EmbeddedProtocol.TYPE)
                || group.commonProtocol(command.protocols()) == null) {
            throw new RejectedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, null);
        }
        try {
            ConsumerProtocolSubscription sent = EmbeddedProtocol.subscription(command.protocols().get(0).metadata());
            Subscription.requireAllowedSize(sent.topics());
            return sent;
        } catch (WireFormatException e) {
            throw new RejectedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, null);
        }
    }

    Decision<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request, DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ConsumerDraft draft = ConsumerDraft.of(context, config, request.groupId(), decision);
        ModernMember<Uuid, ConsumerMetadata> member =
                requireClassic(draft.group(), request.memberId(), request.groupInstanceId(), request.generationId());
        Protocol protocol = requireNonNull(member.metadata().classic()).protocols().get(0);
        boolean hasOtherType = request.protocolType() != null && !request.protocolType().equals(EmbeddedProtocol.TYPE);
        boolean hasOtherProtocol = request.protocolName() != null && !request.protocolName().equals(protocol.name());
        if (hasOtherType || hasOtherProtocol) {
            throw new RejectedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, null);
        }
        // A member with partitions to revoke must learn that first, so it gets its assignment at the old epoch.
        if (member.current().epoch() < draft.group().targetEpoch().epoch()
                && member.current().state() != MemberState.UNREVOKED) {
            throw new RejectedException(ErrorCode.REBALANCE_IN_PROGRESS, null);
        }
        draft.renewSession(member);
        draft.cancelRebalanceTimeout(member);
        return decision.read(SyncGroupResponse.builder().protocolType(request.protocolType())
                .protocolName(request.protocolName())
                .assignment(EmbeddedAssignments.write(member.current().assigned(), protocol, topics())).build());
    }

    Decision<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request, DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ConsumerDraft draft = ConsumerDraft.of(context, config, request.groupId(), decision);
        requireClassic(draft.group(), request.memberId(), request.groupInstanceId(), request.generationId());
        draft.refreshTarget();
        ModernMember<Uuid, ConsumerMetadata> member = requireNonNull(draft.group().member(request.memberId()));
        draft.renewSession(member);
        boolean mustJoin = mustJoin(draft.group(), member);
        if (mustJoin && !draft.hasRebalanceTimeout(member)) {
            draft.startRebalanceTimeout(member);
        }
        draft.finish();
        return decision.splittable(mustJoin ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE);
    }

    /**
     * An eager member revokes all partitions to join, so a waiting member joins only when it can get all of its own.
     */
    private static boolean mustJoin(ConsumerGroup group, ModernMember<Uuid, ConsumerMetadata> member) {
        return member.current().epoch() < group.targetEpoch().epoch() || switch (member.current().state()) {
            case STABLE -> false;
            case UNREVOKED -> true;
            case UNRELEASED -> !member.target()
                    .anyMatch((topic, partition) -> group.isUnreleased(member, topic, partition));
        };
    }

    /** Decides on a LeaveGroup. An administrator can remove members of either protocol with it. */
    Decision<GroupRecord, LeaveGroupResponse> leave(String groupId, List<LeaveGroupRequest.MemberIdentity> leavers,
            DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        ConsumerDraft draft = ConsumerDraft.of(context, config, groupId, decision);
        List<LeaveGroupResponse.MemberResponse> responses = new ArrayList<>(leavers.size());
        for (LeaveGroupRequest.MemberIdentity leaver : leavers) {
            responses.add(LeaveGroupResponse.MemberResponse.builder().memberId(leaver.memberId())
                    .groupInstanceId(leaver.groupInstanceId()).errorCode(remove(draft, leaver).code()).build());
        }
        draft.finish();
        return decision.splittable(LeaveGroupResponse.builder().members(responses).build());
    }

    private static ErrorCode remove(ConsumerDraft draft, LeaveGroupRequest.MemberIdentity leaver) {
        ModernMember<Uuid, ConsumerMetadata> member = leaver.groupInstanceId() == null
                ? draft.group().member(leaver.memberId()) : draft.group().staticMember(leaver.groupInstanceId());
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (!leaver.memberId().isEmpty() && !leaver.memberId().equals(member.id())) {
            return ErrorCode.FENCED_INSTANCE_ID;
        }
        draft.remove(member,
                "member " + member.id() + " left" + (leaver.reason() == null ? "" : ": " + leaver.reason()));
        return ErrorCode.NONE;
    }

    private static ModernMember<Uuid, ConsumerMetadata> requireClassic(ConsumerGroup group, String memberId,
            @Nullable String instanceId, int generation) {
        ModernMember<Uuid, ConsumerMetadata> member = group.requireMember(memberId, instanceId);
        if (!member.metadata().isClassic()) {
            throw new RejectedException(ErrorCode.UNKNOWN_MEMBER_ID, null);
        }
        if (generation != member.current().epoch()) {
            throw new RejectedException(ErrorCode.ILLEGAL_GENERATION, null);
        }
        return member;
    }

    private TopicsImage topics() {
        return context.env().topics().topics();
    }
}
