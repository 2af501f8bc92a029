package dev.seedlog.sim.oracle.deadline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.sim.oracle.replica.ClockSkew;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.PromiseWatch;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.scripted.ExpirationProgram;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.coordinator.ConsumerGroupMemberMetadataKey;
import dev.seedlog.wire.coordinator.ConsumerGroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.OffsetCommitRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the expiration of the offsets, groups and transactional ids of {@link ExpirationProgram}. No client deletes
 * that state, so every tombstone is an expiration. Each group has at most one member and one offset.
 *
 * <p>Coordinators compare wall clock timestamps, so both checks allow for clock faults. A tombstone is premature if no
 * pair of clocks can have measured the retention time since the last successful request was sent. A tombstone is due
 * once the coordinator's clock exceeds, by the retention time, the latest timestamp that the last record can have had.
 */
final class CoordinatorExpirations implements TimerWatch, IoObserver {
    private static final long MINUTE_MS = 60_000;

    private final Leaderships leaderships;
    private final Deadlines deadlines;
    private final Recorder recorder;
    private final ClockSkew skew;
    private final long offsetsRetentionMs;
    private final long idExpirationMs;
    private final Map<Subject, Usage> usages = new HashMap<>();

    /** The observed use of a group's offset or of a transactional id. */
    private static final class Usage {
        /** Whether the offset or the transactional id has a committed value. */
        private boolean exists;
        private boolean hasMember;
        /** Whether a member subscribes to the offset's topic, or a transaction is in progress. */
        private boolean isInUse;
        /** The virtual time at which the last successful request was sent; null before the first response. */
        private @Nullable Long lastRequestMs;
        private long retentionMs;
    }

    CoordinatorExpirations(Leaderships leaderships, Deadlines deadlines, Recorder recorder, ClockSkew skew,
            Map<String, String> node) {
        this.leaderships = leaderships;
        this.deadlines = deadlines;
        this.recorder = recorder;
        this.skew = skew;
        offsetsRetentionMs = MINUTE_MS * Long.parseLong(node.getOrDefault(ExpirationProgram.OFFSETS_RETENTION, "0"));
        idExpirationMs = Long.parseLong(node.getOrDefault(ExpirationProgram.TRANSACTIONAL_ID_EXPIRATION, "0"));
    }

    @Override
    public void afterEvent() {
        skew.sample();
    }

    @Override
    public void onResponse(Exchange exchange) {
        Subject used = usedBy(exchange.request());
        if (used != null && PromiseWatch.isSuccess(requireNonNull(exchange.response()))) {
            update(used, usage -> usage.lastRequestMs = Nanos.toMillis(exchange.requestNanos()));
        }
    }

    private static @Nullable Subject usedBy(WireMessage request) {
        if (request instanceof OffsetCommitRequest commit) {
            return Subject.group(commit.groupId());
        } else if (request instanceof LeaveGroupRequest leave) {
            return Subject.group(leave.groupId());
        } else if (request instanceof ConsumerGroupHeartbeatRequest heartbeat) {
            return Subject.group(heartbeat.groupId());
        } else if (request instanceof InitProducerIdRequest init && init.transactionalId() != null) {
            return Subject.transaction(init.transactionalId());
        }
        return request instanceof EndTxnRequest end ? Subject.transaction(end.transactionalId()) : null;
    }

    @Override
    public void onCommitted(TransactionRecord record) {
        Subject id = Subject.transaction(record.transactionalId());
        TransactionLogValue value = record.value();
        update(id, usage -> {
            if (value == null) {
                onExpired(id, usage, RunSituation.TRANSACTIONAL_ID_EXPIRED);
            } else {
                usage.exists = true;
                usage.retentionMs = idExpirationMs;
                usage.isInUse = !new Transaction(id.name(), value).state().isIdle();
            }
        });
    }

    @Override
    public void onCommitted(GroupRecord record) {
        WireMessage value = record.value();
        if (record.key() instanceof OffsetCommitKey key && !key.topic().isEmpty()) {
            Subject group = Subject.group(key.group());
            update(group, usage -> onOffset(group, usage, (OffsetCommitValue) value));
        } else if (record.key() instanceof ConsumerGroupMemberMetadataKey key) {
            update(Subject.group(key.groupId()), usage -> {
                usage.hasMember = value != null;
                usage.isInUse = value != null;
            });
        } else if (record.key() instanceof GroupMetadataKey key && value instanceof GroupMetadataValue group) {
            update(Subject.group(key.group()), usage -> {
                usage.hasMember = !group.members().isEmpty();
                usage.isInUse = group.members().stream().anyMatch(member -> hasTopics(member.subscription()));
            });
        } else if (record.key() instanceof GroupMetadataKey key) {
            onGroupDeleted(Subject.group(key.group()));
        } else if (record.key() instanceof ConsumerGroupMetadataKey key && value == null) {
            onGroupDeleted(Subject.group(key.groupId()));
        }
    }

    private static boolean hasTopics(BufferSlice subscription) {
        WireReader in = new WireReader().wrap(subscription);
        return !ConsumerProtocolSubscription.read(in, in.readInt16("version")).topics().isEmpty();
    }

    private void onOffset(Subject group, Usage usage, @Nullable OffsetCommitValue value) {
        Obligation deletion = new Obligation(Duty.GROUP_DELETION, group, group.name());
        if (value != null) {
            deadlines.discharge(deletion);
            usage.exists = true;
            usage.retentionMs = value.expireTimestamp() < 0 ? offsetsRetentionMs
                    : value.expireTimestamp() - value.commitTimestamp();
        } else if (usage.exists) {
            onExpired(group, usage,
                    usage.hasMember ? RunSituation.UNSUBSCRIBED_OFFSET_EXPIRED : RunSituation.OFFSET_EXPIRED);
            if (!usage.hasMember) {
                expect(deletion, Long.MIN_VALUE);
            }
        }
    }

    private void onGroupDeleted(Subject group) {
        update(group, usage -> {
            deadlines.discharge(new Obligation(Duty.GROUP_DELETION, group, group.name()));
            recorder.reached(RunSituation.GROUP_EXPIRED);
            if (usage.exists || usage.hasMember) {
                report(group, "the group still had a member or an offset");
            }
        });
    }

    private void onExpired(Subject subject, Usage usage, RunSituation situation) {
        recorder.reached(situation);
        // Both timestamps are rounded to milliseconds, and so is the skew.
        long maxRequestMs = skew.timeOfAge(usage.retentionMs) + 2;
        if (usage.isInUse) {
            report(subject, "it was in use");
        } else if (usage.lastRequestMs != null && usage.lastRequestMs > maxRequestMs) {
            report(subject, "at least " + (usage.lastRequestMs - maxRequestMs) + " ms of its retention time remained");
        }
        usage.exists = false;
        usage.lastRequestMs = null;
    }

    /** Applies a change to the client's own state, and restarts the wait for the expiration. */
    private void update(Subject subject, Consumer<Usage> change) {
        if (subject.name().startsWith(ExpirationProgram.NAME) && !recorder.isBeyondBudget()) {
            Usage usage = usages.computeIfAbsent(subject, unseen -> new Usage());
            change.accept(usage);
            Obligation expiration = new Obligation(Duty.EXPIRATION, subject, subject);
            deadlines.discharge(expiration);
            if (usage.exists && !usage.isInUse) {
                expect(expiration, skew.maxTimestampMs() + usage.retentionMs);
            }
        }
    }

    /** Allows two check intervals, because a brief backward clock jump can go unnoticed and cause a skipped check. */
    private void expect(Obligation obligation, long dueEpochMs) {
        ConfigKey interval = obligation.subject().kind() == Subject.Kind.GROUP
                ? BrokerConfigKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS
                : BrokerConfigKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS;
        deadlines.begin(obligation, () -> {
            Leadership leader = leaderships.coordinator(obligation.subject());
            return leader != null && skew.minExpiryMs(leader.server().node()) >= dueEpochMs ? leader : null;
        }, leader -> 2 * leader.setting(interval));
    }

    private void report(Subject subject, String reason) {
        recorder.broken("expired-too-early", Scope.of(subject), "state of " + subject + " expired, but " + reason);
    }
}
