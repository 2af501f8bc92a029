package dev.seedlog.sim.oracle.deadline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.PromiseWatch;
import dev.seedlog.sim.workload.history.ClockRate;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.ConsumerGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.ConsumerGroupMemberMetadataValue;
import dev.seedlog.wire.coordinator.ShareGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import dev.seedlog.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.StreamsGroupMemberMetadataValue;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.SyncGroupRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the coordinator does not remove a group member too early (KIP-62, KIP-848). A fenced
 * member rejoins, so no other check would notice. The member must have asked to leave, or its session timeout or
 * rebalance timeout must have passed on a fast clock.
 *
 * <p>Both timeouts are measured from the time at which a successful heartbeat was sent, which is before the coordinator
 * started the timer. No record shows the removal of a classic member, so the error of its next heartbeat is checked.
 * A static member may also be replaced by a member with the same instance id (KIP-345).
 */
final class MemberRemovals implements TimerWatch {
    private static final long NEVER = Long.MAX_VALUE;

    private final SimWorld world;
    private final Leaderships leaderships;
    private final Recorder recorder;
    private final Map<Id, Member> members = new HashMap<>();
    /** A delayed request to leave may also end a later membership with the same id. */
    private final Set<Id> leaving = new HashSet<>();

    private final Map<Id, ClassicMember> classicMembers = new HashMap<>();
    /** The static members, by group and instance id. */
    private final Map<Id, Instance> instances = new HashMap<>();

    private record Id(String groupId, String memberId) {
    }

    /** The observed joins with an instance id. */
    private static final class Instance {
        private int unansweredJoins;
        /** The member that joined last; null if that is unknown. */
        private @Nullable String memberId;
    }

    /** The observed state of a classic member that has joined. */
    private static final class ClassicMember {
        private long minTimeoutMs = NEVER;
        /** The instance id of the member's join. Older versions of Heartbeat do not repeat it. */
        private @Nullable String instanceId;
        /** The coordinator that accepted the last SyncGroup request. */
        private @Nullable Leadership coordinator;
        /** Set from a successful SyncGroup request until the member joins or is asked to, which may start a timer. */
        private boolean isStable;
        /** The send time of the last request that showed the member to be stable. */
        private long stableNanos;
    }

    /** The observed state of a member with a committed record. */
    private static final class Member {
        private final ToLongFunction<Leadership> sessionTimeoutMs;
        private boolean isClassic;
        private @Nullable String instanceId;
        private long minSessionTimeoutMs = NEVER;
        private long minRebalanceTimeoutMs = NEVER;
        /** The send time of the latest heartbeat that the current coordinator accepted; 0 before the first one. */
        private long heartbeatNanos;
        /** The earliest start of the rebalance timeout, while the member has to revoke partitions. */
        private long revokingNanos = NEVER;

        Member(ToLongFunction<Leadership> sessionTimeoutMs) {
            this.sessionTimeoutMs = sessionTimeoutMs;
        }

        void observeSettings(Leadership coordinator) {
            minSessionTimeoutMs = Math.min(minSessionTimeoutMs, sessionTimeoutMs.applyAsLong(coordinator));
        }
    }

    MemberRemovals(SimWorld world, Leaderships leaderships, Recorder recorder) {
        this.world = world;
        this.leaderships = leaderships;
        this.recorder = recorder;
    }

    @Override
    public void onCommitted(GroupRecord record) {
        WireMessage value = record.value();
        if (record.key() instanceof ConsumerGroupMemberMetadataKey key) {
            onMember(new Id(key.groupId(), key.memberId()), "consumer", value);
        } else if (record.key() instanceof StreamsGroupMemberMetadataKey key) {
            onMember(new Id(key.groupId(), key.memberId()), "streams", value);
        } else if (record.key() instanceof ShareGroupMemberMetadataKey key) {
            onMember(new Id(key.groupId(), key.memberId()), "share", value);
        } else if (record.key() instanceof ConsumerGroupCurrentMemberAssignmentKey key
                && value instanceof ConsumerGroupCurrentMemberAssignmentValue now) {
            onAssignment(new Id(key.groupId(), key.memberId()), !now.partitionsPendingRevocation().isEmpty());
        } else if (record.key() instanceof StreamsGroupCurrentMemberAssignmentKey key
                && value instanceof StreamsGroupCurrentMemberAssignmentValue now) {
            onAssignment(new Id(key.groupId(), key.memberId()),
                    !now.activeTasksPendingRevocation().isEmpty() || !now.standbyTasksPendingRevocation().isEmpty());
        }
    }

    private void onMember(Id id, String type, @Nullable WireMessage value) {
        if (value == null) {
            Member removed = members.remove(id);
            if (removed != null && !removed.isClassic && !mayHaveLeft(id, removed.instanceId)) {
                checkTimedOut(id, removed);
            }
            return;
        }
        Member member =
                members.computeIfAbsent(id, unseen -> new Member(MemberDeadlines.sessionTimeout(type, id.groupId)));
        if (value instanceof ConsumerGroupMemberMetadataValue consumer) {
            member.isClassic = consumer.classicMemberMetadata() != null;
            member.instanceId = consumer.instanceId();
            member.minRebalanceTimeoutMs = Math.min(member.minRebalanceTimeoutMs, consumer.rebalanceTimeoutMs());
        } else if (value instanceof StreamsGroupMemberMetadataValue thread) {
            member.instanceId = thread.instanceId();
            member.minRebalanceTimeoutMs = Math.min(member.minRebalanceTimeoutMs, thread.rebalanceTimeoutMs());
        }
    }

    /** The heartbeat that caused this record has no response yet, so the latest known heartbeat is an earlier one. */
    private void onAssignment(Id id, boolean isRevoking) {
        Member member = members.get(id);
        if (member != null) {
            member.revokingNanos = isRevoking ? Math.min(member.revokingNanos, member.heartbeatNanos) : NEVER;
        }
    }

    /** Whether a member may have asked to leave, or may have been replaced. */
    private boolean mayHaveLeft(Id id, @Nullable String instanceId) {
        if (instanceId == null || leaving.contains(id)) {
            return leaving.contains(id);
        }
        Id key = new Id(id.groupId, instanceId);
        Instance instance = instances.get(key);
        return leaving.contains(key) || instance == null || !id.memberId.equals(instance.memberId)
                || recorder.excuses(ProtocolExcuse.STATIC_MEMBER, instance.unansweredJoins > 0);
    }

    private void checkTimedOut(Id id, Member member) {
        Subject group = Subject.group(id.groupId);
        Leadership coordinator = leaderships.coordinator(group);
        if (coordinator != null) {
            member.observeSettings(coordinator);
        }
        // Beyond the fault budget, the record with the rebalance timeout may be lost. The member is then fenced.
        boolean mayHaveRevokedTooLate = member.revokingNanos != NEVER
                && (recorder.isBeyondBudget() || mayHavePassed(member.minRebalanceTimeoutMs, member.revokingNanos));
        boolean mayHaveTimedOut = member.heartbeatNanos == 0
                || mayHavePassed(member.minSessionTimeoutMs, member.heartbeatNanos) || mayHaveRevokedTooLate;
        if (!mayHaveTimedOut) {
            recorder.broken("expired-too-early", Scope.of(group), "member " + id.memberId + " of group " + id.groupId
                    + " was removed " + Nanos.toMillis(world.nowNanos() - member.heartbeatNanos)
                    + " ms after a heartbeat, but its session timeout is " + member.minSessionTimeoutMs + " ms");
        }
    }

    private boolean mayHavePassed(long timeoutMs, long sinceNanos) {
        return (Nanos.toMillis(world.nowNanos() - sinceNanos) + 1) * ClockRate.MAX >= timeoutMs;
    }

    @Override
    public void onSent(Exchange exchange) {
        WireMessage response = exchange.response();
        if (exchange.request() instanceof ConsumerGroupHeartbeatRequest request) {
            onHeartbeat(exchange, new Id(request.groupId(), request.memberId()), request.memberEpoch());
            onJoin(request.groupId(), request.memberEpoch() == 0 ? request.instanceId() : null, response,
                    response instanceof ConsumerGroupHeartbeatResponse joined ? joined.memberId() : null);
        } else if (exchange.request() instanceof StreamsGroupHeartbeatRequest request) {
            onHeartbeat(exchange, new Id(request.groupId(), request.memberId()), request.memberEpoch());
            onJoin(request.groupId(), request.memberEpoch() == 0 ? request.instanceId() : null, response,
                    request.memberId());
        } else if (exchange.request() instanceof ShareGroupHeartbeatRequest request) {
            onHeartbeat(exchange, new Id(request.groupId(), request.memberId()), request.memberEpoch());
        } else if (exchange.request() instanceof LeaveGroupRequest request) {
            leaving.add(new Id(request.groupId(), request.memberId()));
            request.members().forEach(member -> leaving.add(new Id(request.groupId(),
                    member.memberId().isEmpty() ? String.valueOf(member.groupInstanceId()) : member.memberId())));
        } else if (exchange.request() instanceof JoinGroupRequest request) {
            String memberId = response instanceof JoinGroupResponse joined ? joined.memberId() : request.memberId();
            onJoin(request.groupId(), request.groupInstanceId(), response, memberId);
            onClassicJoin(new Id(request.groupId(), memberId), request);
        } else if (exchange.request() instanceof SyncGroupRequest request && response != null) {
            onSync(exchange, new Id(request.groupId(), request.memberId()));
        } else if (exchange.request() instanceof HeartbeatRequest request
                && response instanceof HeartbeatResponse result) {
            onClassicHeartbeat(exchange, request, ErrorCode.forCode(result.errorCode()));
        }
    }

    private void onJoin(String groupId, @Nullable String instanceId, @Nullable WireMessage response,
            @Nullable String memberId) {
        if (instanceId != null) {
            Instance instance = instances.computeIfAbsent(new Id(groupId, instanceId), unseen -> new Instance());
            instance.unansweredJoins += response == null ? 1 : -1;
            instance.memberId = response != null && PromiseWatch.isSuccess(response) ? memberId : null;
        }
    }

    private void onClassicJoin(Id id, JoinGroupRequest join) {
        ClassicMember member = classicMembers.computeIfAbsent(id, unseen -> new ClassicMember());
        int rebalanceTimeoutMs = join.rebalanceTimeoutMs() < 0 ? join.sessionTimeoutMs() : join.rebalanceTimeoutMs();
        member.minTimeoutMs = Math.min(member.minTimeoutMs, Math.min(join.sessionTimeoutMs(), rebalanceTimeoutMs));
        member.instanceId = join.groupInstanceId() == null ? member.instanceId : join.groupInstanceId();
        member.isStable = false;
    }

    private void onSync(Exchange exchange, Id id) {
        ClassicMember member = classicMembers.get(id);
        if (member != null && PromiseWatch.isSuccess(requireNonNull(exchange.response()))) {
            member.coordinator = respondingCoordinator(exchange, id);
            member.isStable = true;
            member.stableNanos = exchange.requestNanos();
        }
    }

    /** A new coordinator may not know a member whose assignment was never stored. */
    private void onClassicHeartbeat(Exchange exchange, HeartbeatRequest request, ErrorCode error) {
        Id id = new Id(request.groupId(), request.memberId());
        ClassicMember member = classicMembers.get(id);
        if (member == null || member.coordinator == null
                || !member.coordinator.equals(respondingCoordinator(exchange, id))) {
            return;
        }
        if (request.groupInstanceId() != null && !request.groupInstanceId().equals(member.instanceId)) {
            // The error concerns the wrong instance id, not the member.
            return;
        }
        member.isStable &= error == ErrorCode.NONE;
        if (member.isStable) {
            member.stableNanos = exchange.requestNanos();
        } else if (error == ErrorCode.UNKNOWN_MEMBER_ID && !mayHaveLeft(id, member.instanceId)) {
            recorder.reached(RunSituation.CLASSIC_MEMBER_REMOVED);
            if (!mayHavePassed(member.minTimeoutMs, member.stableNanos)) {
                recorder.broken("expired-too-early", Scope.of(Subject.group(id.groupId)), "classic member "
                        + id.memberId + " of group " + id.groupId + " was removed within "
                        + Nanos.toMillis(world.nowNanos() - member.stableNanos)
                        + " ms of a successful request, but its shortest timeout is " + member.minTimeoutMs + " ms");
            }
        }
    }

    /** The group's current coordinator, if it has sent the response. */
    private @Nullable Leadership respondingCoordinator(Exchange exchange, Id id) {
        Leadership coordinator = leaderships.coordinator(Subject.group(id.groupId));
        return coordinator != null && coordinator.server().node().name().equals(exchange.sender()) ? coordinator : null;
    }

    /** A deposed coordinator may still accept heartbeats, which do not renew the session on its successor. */
    private void onHeartbeat(Exchange exchange, Id id, int memberEpoch) {
        Member member = members.get(id);
        WireMessage response = exchange.response();
        if (memberEpoch < 0) {
            leaving.add(id);
        } else if (member != null && response != null && PromiseWatch.isSuccess(response)) {
            Leadership coordinator = respondingCoordinator(exchange, id);
            if (coordinator != null) {
                member.heartbeatNanos = Math.max(member.heartbeatNanos, exchange.requestNanos());
                member.observeSettings(coordinator);
            }
        }
    }
}
