package dev.seedlog.sim.oracle.deadline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.offsets.CommittedOffset;
import dev.seedlog.node.clock.ClockMonitor;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.replica.ClockSkew;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.PromiseWatch;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.scripted.ExpirationProgram;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.OffsetCommitRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the expiration of all offsets, groups and transactional ids, in runs with short retention times.
 * {@link ExpirationProgram} makes sure that such a run has state that expires.
 *
 * <p>Coordinators compare wall clock timestamps, so both checks allow for clock faults. A tombstone is premature if no
 * pair of clocks can have measured the retention time since the last successful request was sent. A tombstone is due
 * once the coordinator's clock exceeds, by the retention time, the latest timestamp that the last record can have had.
 */
final class CoordinatorExpirations implements TimerWatch, IoObserver {
    private static final long MINUTE_MS = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final Leaderships leaderships;
    private final Deadlines deadlines;
    private final Recorder recorder;
    private final ClockSkew skew;
    /** The nodes that have announced a wait for the other nodes' clocks, and not yet its end. */
    private final Map<Integer, ClockWait> clockWaits = new HashMap<>();
    private final Predicate<OffsetCommitKey> mayBeDeleted;
    private final long offsetsRetentionMs;
    private final long idExpirationMs;
    private final Map<String, ObservedGroup> groups = new TreeMap<>();
    /** The groups with a tombstone in this event. A later record of the batch may give them another type. */
    private final Set<String> deletedGroups = new TreeSet<>();
    private final Set<String> idsInUse = new TreeSet<>();
    /** The virtual time at which the last successful request was sent, by transactional id. */
    private final Map<String, Long> lastRequestMs = new TreeMap<>();

    /** {@code mayBeDeleted} tells whether a client's request may explain the tombstone of an offset. */
    CoordinatorExpirations(Leaderships leaderships, Deadlines deadlines, Recorder recorder, ClockSkew skew,
            Map<String, String> node, Predicate<OffsetCommitKey> mayBeDeleted) {
        this.leaderships = leaderships;
        this.deadlines = deadlines;
        this.recorder = recorder;
        this.skew = skew;
        this.mayBeDeleted = mayBeDeleted;
        offsetsRetentionMs = MINUTE_MS * Long.parseLong(node.getOrDefault(ExpirationProgram.OFFSETS_RETENTION,
                String.valueOf(BrokerConfigKeys.OFFSETS_RETENTION_MINUTES.defaultValue())));
        idExpirationMs = Long.parseLong(node.getOrDefault(ExpirationProgram.TRANSACTIONAL_ID_EXPIRATION, "0"));
    }

    /** The end of a wait, on the monotonic clock of one process. */
    private record ClockWait(int incarnation, long endNanos) {
    }

    @Override
    public void onEvent(ServerNode server, Event event) {
        if (event instanceof NodeEvent.AwaitsClocks) {
            clockWaits.put(server.id(), new ClockWait(server.node().incarnation(),
                    server.node().clock().nanoTime() + Nanos.ofMillis(ClockMonitor.MAX_WAIT_MS)));
        } else if (event instanceof NodeEvent.EndedClockWait) {
            clockWaits.remove(server.id());
        }
    }

    private boolean awaitsClocks(ServerNode server) {
        ClockWait wait = clockWaits.get(server.id());
        return wait != null && wait.incarnation == server.node().incarnation()
                && server.node().clock().nanoTime() < wait.endNanos;
    }

    @Override
    public void afterEvent() {
        skew.sample();
        if (!deletedGroups.isEmpty()) {
            deletedGroups.forEach(this::checkDeletedGroup);
            deletedGroups.clear();
        }
    }

    private ObservedGroup group(String id) {
        return groups.computeIfAbsent(id, unseen -> new ObservedGroup());
    }

    /** A classic group is rebalancing while a JoinGroup request waits. */
    @Override
    public List<Obligation> renewedBy(WireTap.Received request) {
        if (!(request.message() instanceof JoinGroupRequest join)) {
            return List.of();
        }
        Subject subject = Subject.group(join.groupId());
        return Stream.concat(Stream.of(deletionOf(subject)), group(join.groupId()).offsets.keySet().stream()
                .map(partition -> new Obligation(Duty.EXPIRATION, subject, partition))).toList();
    }

    @Override
    public void onRequest(WireMessage request) {
        if (request instanceof JoinGroupRequest join) {
            group(join.groupId()).mayBeRebalancing = true;
        }
    }

    @Override
    public void onResponse(Exchange exchange) {
        WireMessage request = exchange.request();
        if (request instanceof JoinGroupRequest join && exchange.response() instanceof JoinGroupResponse response
                && response.errorCode() == ErrorCode.MEMBER_ID_REQUIRED.code()) {
            ObservedGroup group = group(join.groupId());
            group.pendingMemberTimeoutMs = Math.max(group.pendingMemberTimeoutMs, join.sessionTimeoutMs());
        }
        Subject used = usedBy(request);
        if (used == null || !PromiseWatch.isSuccess(requireNonNull(exchange.response()))) {
            return;
        }
        long sentMs = Nanos.toMillis(exchange.requestNanos());
        if (request instanceof OffsetCommitRequest commit) {
            commit.topics().forEach(topic -> topic.partitions().forEach(partition -> group(used.name()).lastCommitMs
                    .put(new TopicPartition(topic.name(), partition.partitionIndex()), sentMs)));
        } else if (used.kind() == Subject.Kind.GROUP) {
            group(used.name()).onMemberRequest(sentMs);
        } else {
            lastRequestMs.put(used.name(), sentMs);
        }
    }

    private static @Nullable Subject usedBy(WireMessage request) {
        if (request instanceof OffsetCommitRequest commit) {
            return Subject.group(commit.groupId());
        } else if (request instanceof LeaveGroupRequest leave) {
            return Subject.group(leave.groupId());
        } else if (request instanceof HeartbeatRequest heartbeat) {
            return Subject.group(heartbeat.groupId());
        } else if (request instanceof ConsumerGroupHeartbeatRequest heartbeat) {
            return Subject.group(heartbeat.groupId());
        } else if (request instanceof InitProducerIdRequest init && init.transactionalId() != null) {
            return Subject.transaction(init.transactionalId());
        }
        // A repeated EndTxn request succeeds without renewing the id. Only the scripted client never repeats it.
        return request instanceof EndTxnRequest end && end.transactionalId().startsWith(ExpirationProgram.NAME)
                ? Subject.transaction(end.transactionalId()) : null;
    }

    @Override
    public void onCommitted(TransactionRecord record) {
        Subject id = Subject.transaction(record.transactionalId());
        Obligation expiration = new Obligation(Duty.EXPIRATION, id, id);
        deadlines.discharge(expiration);
        boolean wasInUse = idsInUse.remove(id.name());
        TransactionLogValue value = record.value();
        if (value == null) {
            recorder.reached(RunSituation.TRANSACTIONAL_ID_EXPIRED);
            report(id, objection(wasInUse, lastRequestMs.getOrDefault(id.name(), Long.MIN_VALUE), idExpirationMs));
            lastRequestMs.remove(id.name());
        } else if (new Transaction(id.name(), value).state().isIdle()) {
            long dueMs = skew.maxTimestampMs() + idExpirationMs;
            expect(expiration, () -> dueMs, () -> 0);
        } else {
            idsInUse.add(id.name());
        }
    }

    @Override
    public void onCommitted(GroupRecord record) {
        if (record.key() instanceof OffsetCommitKey key && record.value() == null) {
            onOffsetRemoved(key);
        }
        String id = ObservedGroup.idOf(record);
        if (id == null) {
            return;
        }
        ObservedGroup group = group(id);
        group.apply(record);
        group.changedMs = Nanos.toMillis(recorder.nowNanos());
        group.maxChangedMs = skew.maxTimestampMs();
        deadlines.discharge(deletionOf(Subject.group(id)));
        if (group.exists) {
            expectDeletion(id);
        } else {
            deletedGroups.add(id);
        }
    }

    @Override
    public void onOffset(OffsetCommitKey key, OffsetCommitValue value, RecordEvents.@Nullable Writer transaction) {
        TopicPartition partition = new TopicPartition(key.topic(), key.partition());
        ObservedGroup.Offset offset = new ObservedGroup.Offset(value, skew.maxTimestampMs());
        if (transaction == null) {
            // The later record wins, even if an open transaction commits afterwards.
            group(key.group()).pending.values().forEach(open -> open.replace(partition, offset));
            commit(key.group(), partition, offset);
        } else {
            group(key.group()).pending.computeIfAbsent(transaction, unseen -> new TreeMap<>()).put(partition, offset);
        }
    }

    @Override
    public void onMarker(RecordEvents.Writer transaction, boolean isCommit) {
        groups.forEach((id, group) -> {
            Map<TopicPartition, ObservedGroup.Offset> ended = group.pending.remove(transaction);
            if (ended != null && isCommit) {
                ended.forEach((partition, offset) -> commit(id, partition, offset));
            }
        });
    }

    private void commit(String id, TopicPartition partition, ObservedGroup.Offset offset) {
        ObservedGroup group = group(id);
        group.exists = true;
        group.offsets.put(partition, offset);
        deadlines.discharge(deletionOf(Subject.group(id)));
        Obligation expiration = new Obligation(Duty.EXPIRATION, Subject.group(id), partition);
        deadlines.discharge(expiration);
        expect(expiration, () -> dueMs(group, partition, offset), group::unnoticedRebalanceMs);
    }

    /** The retention time starts at the commit or, in an empty group, when the last member has left (KIP-211). */
    private long dueMs(ObservedGroup group, TopicPartition partition, ObservedGroup.Offset offset) {
        if (group.subscribesTo(partition.topic()) || isPostponed(group)) {
            return NEVER;
        }
        return Math.max(offset.maxCommittedMs(), group.isEmpty() ? group.maxChangedMs : 0) + retentionMs(offset);
    }

    private boolean isPostponed(ObservedGroup group) {
        return recorder.excuses(ProtocolExcuse.POSTPONED_EXPIRATION, group.mayPostponeExpiration());
    }

    private long retentionMs(ObservedGroup.Offset offset) {
        OffsetCommitValue value = offset.value();
        return hasOwnRetention(offset)
                ? Math.max(value.expireTimestamp(), value.commitTimestamp()) - value.commitTimestamp()
                : offsetsRetentionMs;
    }

    private static boolean hasOwnRetention(ObservedGroup.Offset offset) {
        return offset.value().expireTimestamp() != CommittedOffset.NO_EXPIRY;
    }

    private void onOffsetRemoved(OffsetCommitKey key) {
        Subject subject = Subject.group(key.group());
        TopicPartition partition = new TopicPartition(key.topic(), key.partition());
        ObservedGroup group = group(key.group());
        group.pending.values().forEach(open -> open.remove(partition));
        ObservedGroup.Offset offset = group.offsets.remove(partition);
        if (offset == null) {
            return;
        }
        deadlines.discharge(new Obligation(Duty.EXPIRATION, subject, partition));
        expectDeletion(key.group());
        long usedMs = Math.max(group.lastCommitMs.getOrDefault(partition, Long.MIN_VALUE),
                group.isEmpty() && !hasOwnRetention(offset) ? group.lastRequestMs : Long.MIN_VALUE);
        String objection = objection(group.subscribesTo(key.topic()), usedMs, retentionMs(offset));
        if (objection == null && offset.value().commitTimestamp() + retentionMs(offset) <= skew.maxClockMs()) {
            recorder.reached(group.isEmpty() ? RunSituation.OFFSET_EXPIRED : RunSituation.UNSUBSCRIBED_OFFSET_EXPIRED);
            recorder.offsetExpired(key.group(), partition);
        } else if (!mayBeDeleted.test(key)) {
            report(subject, objection);
        }
    }

    private static Obligation deletionOf(Subject group) {
        return new Obligation(Duty.GROUP_DELETION, group, group.name());
    }

    private void expectDeletion(String id) {
        ObservedGroup group = group(id);
        if (group.isEmpty() && group.offsets.isEmpty()) {
            expect(deletionOf(Subject.group(id)), () -> isPostponed(group) ? NEVER : Long.MIN_VALUE,
                    () -> group.pendingMemberTimeoutMs);
        }
    }

    private void checkDeletedGroup(String id) {
        ObservedGroup group = group(id);
        if (!group.exists) {
            recorder.reached(RunSituation.GROUP_EXPIRED);
            if (!group.isEmpty() || !group.offsets.isEmpty()) {
                report(Subject.group(id), "the group still had a member or an offset");
            }
        }
    }

    /** Returns why some state must not expire now, or null if it may expire. */
    private @Nullable String objection(boolean isInUse, long usedMs, long retentionMs) {
        if (isInUse) {
            return "it was in use";
        }
        // Both timestamps are rounded to milliseconds, and so is the skew.
        long maxUsedMs = skew.timeOfAge(retentionMs) + 2;
        return usedMs > maxUsedMs ? "at least " + (usedMs - maxUsedMs) + " ms of its retention time remained" : null;
    }

    /** Allows two check intervals, because a brief backward clock jump can go unnoticed and cause a skipped check. */
    private void expect(Obligation obligation, LongSupplier dueEpochMs, LongSupplier delayMs) {
        ConfigKey interval = obligation.subject().kind() == Subject.Kind.GROUP
                ? BrokerConfigKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS
                : BrokerConfigKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS;
        deadlines.begin(obligation, () -> {
            long dueMs = recorder.isBeyondBudget() ? NEVER : dueEpochMs.getAsLong();
            Leadership leader = dueMs == NEVER ? null : leaderships.coordinator(obligation.subject());
            boolean isDue = leader != null && !awaitsClocks(leader.server())
                    && skew.minExpiryMs(leader.server().node()) >= dueMs;
            return isDue ? leader : null;
        }, leader -> 2 * leader.setting(interval) + delayMs.getAsLong());
    }

    private void report(Subject subject, @Nullable String objection) {
        if (objection != null && !recorder.isBeyondBudget()) {
            recorder.broken("expired-too-early", Scope.of(subject),
                    "state of " + subject + " expired, but " + objection);
        }
    }
}
