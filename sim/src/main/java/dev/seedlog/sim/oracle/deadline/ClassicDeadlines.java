package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks that the coordinator removes a classic group member that stops sending heartbeats, or does not join or sync in
 * time (KIP-62). The coordinator writes no record for the removal, so the removal is inferred from later heartbeat
 * responses. A static member may miss a rebalance (KIP-345), so only its session timeout is checked.
 */
final class ClassicDeadlines implements TimerWatch {

    private final SimWorld world;
    private final Leaderships leaderships;
    private final Deadlines deadlines;
    private final Recorder recorder;
    private final Map<Subject, GroupMetadataValue> committedGroups = new HashMap<>();
    private final Map<Subject, GenerationStart> starts = new HashMap<>();

    /** The longest timeout with which any member has joined a group. */
    private final Map<Subject, Integer> rebalanceTimeoutsMs = new HashMap<>();

    private record GenerationStart(int generation, long nanos) {
    }

    ClassicDeadlines(SimWorld world, Leaderships leaderships, Deadlines deadlines, Recorder recorder) {
        this.world = world;
        this.leaderships = leaderships;
        this.deadlines = deadlines;
        this.recorder = recorder;
    }

    @Override
    public void onCommitted(GroupRecord record) {
        if (!(record.key() instanceof GroupMetadataKey key)) {
            return;
        }
        Subject group = Subject.group(key.group());
        deadlines.dischargeIf(each -> isSessionIn(group, each));
        if (record.value() instanceof GroupMetadataValue value) {
            committedGroups.put(group, value);
            value.members().forEach(member -> deadlines.begin(
                    new Obligation(Duty.CLASSIC_SESSION, group, member.memberId()),
                    () -> leaderships.coordinator(group), leader -> member.sessionTimeout()));
        }
    }

    private static boolean isSessionIn(Subject group, Obligation obligation) {
        return obligation.duty() == Duty.CLASSIC_SESSION && obligation.subject().equals(group);
    }

    @Override
    public void onEvent(ServerNode server, Event event) {
        if (event instanceof CoordinatorEvent.Rebalanced rebalanced) {
            starts.put(event.subject(), new GenerationStart(rebalanced.generation(), world.nowNanos()));
        } else if (event instanceof CoordinatorEvent.Converted) {
            // A conversion starts all timers again.
            starts.remove(event.subject());
            deadlines.dischargeIf(each -> each.duty().isVolatile() && each.subject().equals(event.subject()));
        }
    }

    /** A static member that restarts takes over its predecessor's session, even before that change is committed. */
    @Override
    public List<Obligation> renewedBy(WireTap.Received request) {
        if (!(request.message() instanceof JoinGroupRequest join) || join.groupInstanceId() == null) {
            return List.of();
        }
        Subject group = Subject.group(join.groupId());
        return Stream.ofNullable(committedGroups.get(group)).flatMap(committed -> committed.members().stream())
                .filter(member -> Objects.equals(member.groupInstanceId(), join.groupInstanceId()))
                .map(member -> new Obligation(Duty.CLASSIC_SESSION, group, member.memberId())).toList();
    }

    @Override
    public void onRequest(WireMessage request) {
        if (request instanceof JoinGroupRequest join) {
            rebalanceTimeoutsMs.merge(Subject.group(join.groupId()),
                    join.rebalanceTimeoutMs() < 0 ? join.sessionTimeoutMs() : join.rebalanceTimeoutMs(), Math::max);
            discharge(join.groupId(), join.memberId());
        } else if (request instanceof SyncGroupRequest sync) {
            discharge(sync.groupId(), sync.memberId());
        }
    }

    private void discharge(String groupId, String memberId) {
        deadlines.discharge(new Obligation(Duty.JOIN, Subject.group(groupId), memberId));
        deadlines.discharge(new Obligation(Duty.SYNC, Subject.group(groupId), memberId));
    }

    @Override
    public void onResponse(Exchange exchange) {
        if (exchange.request() instanceof HeartbeatRequest heartbeat
                && exchange.response() instanceof HeartbeatResponse response) {
            onHeartbeat(exchange, heartbeat, ErrorCode.forCode(response.errorCode()));
        } else if (exchange.request() instanceof JoinGroupRequest join && join.groupInstanceId() == null
                && exchange.response() instanceof JoinGroupResponse joined
                && joined.errorCode() == ErrorCode.NONE.code()) {
            // A later join only gets the current generation again, and starts no timer.
            GenerationStart start = starts.get(Subject.group(join.groupId()));
            if (start != null && start.generation == joined.generationId() && exchange.requestNanos() < start.nanos) {
                begin(new Obligation(Duty.SYNC, Subject.group(join.groupId()), joined.memberId()), exchange);
            }
        }
    }

    private void onHeartbeat(Exchange exchange, HeartbeatRequest heartbeat, ErrorCode error) {
        Subject group = Subject.group(heartbeat.groupId());
        Obligation join = new Obligation(Duty.JOIN, group, heartbeat.memberId());
        if (error == ErrorCode.REBALANCE_IN_PROGRESS
                && !recorder.excuses(ProtocolExcuse.STATIC_MEMBER, heartbeat.groupInstanceId() != null)) {
            deadlines.onUnmet(exchange, join::equals);
            begin(join, exchange);
            return;
        }
        deadlines.discharge(join);
        if (error == ErrorCode.NONE) {
            // The removal of any member would have triggered a rebalance.
            deadlines.onUnmet(exchange, new Obligation(Duty.SYNC, group, heartbeat.memberId())::equals);
            GroupMetadataValue committed = committedGroups.get(group);
            if (committed != null && committed.generation() == heartbeat.generationId()) {
                deadlines.onUnmet(exchange, each -> isSessionIn(group, each));
            }
        }
    }

    /** A deposed coordinator may still respond, but its successor knows nothing of that rebalance. */
    private void begin(Obligation obligation, Exchange cause) {
        Subject group = obligation.subject();
        Leadership coordinator = leaderships.coordinator(group);
        if (coordinator != null && coordinator.server().node().name().equals(cause.sender())) {
            deadlines.begin(obligation, () -> leaderships.coordinator(group),
                    leader -> rebalanceTimeoutsMs.getOrDefault(group, Integer.MAX_VALUE));
        }
    }
}
