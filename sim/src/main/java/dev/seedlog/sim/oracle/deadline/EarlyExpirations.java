package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.offsets.CommittedOffset;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.replica.ClockSkew;
import dev.seedlog.sim.oracle.replica.RetentionCheck;
import dev.seedlog.sim.oracle.replica.RetentionHistory;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no committed offset or transactional id expires before its retention time. A deletion that a client has
 * requested, directly or by deleting the topic, is not an expiration. {@link CoordinatorExpirations} adds more
 * exact checks in runs with short retention times.
 *
 * <p>Without {@code offsets.retention.minutes}, an offset also stays for its topic's retention time, unless the
 * coordinator has logged that its budget needs the memory.
 */
final class EarlyExpirations implements TimerWatch {
    private static final long MINUTE_MS = 60_000;

    private final ServerCluster cluster;
    private final Recorder recorder;
    private final ClockSkew skew;
    /** The wall clock time before which each offset or transactional id must not expire, by record key. */
    private final Map<Object, Long> retainedUntilMs = new HashMap<>();
    private final Set<String> groupsWithDeletions = new HashSet<>();
    /** The offsets whose client has set their retention time, by record key. */
    private final Set<Object> withOwnRetention = new HashSet<>();
    private final Set<String> reclaimedGroups = new HashSet<>();
    private final RetentionHistory retentions;

    EarlyExpirations(SimWorld world, ServerCluster cluster, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.skew = new ClockSkew(world, cluster);
        this.retentions = new RetentionHistory(cluster.metadata());
        cluster.metadata().whenNewer((before, after) -> {
            if (before.topics().idByName() != after.topics().idByName()) {
                before.topics().byId().values().stream().filter(topic -> after.topics().topic(topic.id()) == null)
                        .forEach(topic -> recorder.deleted(topic.name()));
            }
        });
    }

    @Override
    public void onEvent(ServerNode server, Event event) {
        if (event instanceof HostEvent) {
            skew.sample();
        } else if (event instanceof CoordinatorEvent.OffsetsReclaimed reclaimed) {
            reclaimedGroups.add(reclaimed.subject().name());
        }
    }

    @Override
    public void onSent(Exchange exchange) {
        if (exchange.request() instanceof DeleteGroupsRequest delete) {
            groupsWithDeletions.addAll(delete.groupsNames());
        } else if (exchange.request() instanceof OffsetDeleteRequest delete) {
            groupsWithDeletions.add(delete.groupId());
        }
    }

    @Override
    public void onCommitted(GroupRecord record) {
        if (!(record.key() instanceof OffsetCommitKey key) || key.topic().isEmpty()) {
            return;
        }
        List<Object> offset = List.of(key.group(), key.topic(), key.partition());
        if (record.value() instanceof OffsetCommitValue value) {
            if (value.expireTimestamp() != CommittedOffset.NO_EXPIRY) {
                withOwnRetention.add(offset);
            }
            // A pending transactional commit does not renew the committed offset, so the first commit counts.
            retainedUntilMs.merge(offset,
                    value.expireTimestamp() != CommittedOffset.NO_EXPIRY ? value.expireTimestamp()
                            : value.commitTimestamp()
                                    + MINUTE_MS * shortest(BrokerConfigKeys.OFFSETS_RETENTION_MINUTES),
                    Math::min);
        } else if (!mayBeDeleted(key)) {
            boolean isExtended = !withOwnRetention.contains(offset) && !reclaimedGroups.contains(key.group());
            onExpired(offset, isExtended ? extensionMs(key.topic()) : 0, Subject.group(key.group()),
                    "the offset of " + key.topic() + "-" + key.partition());
        }
    }

    @Override
    public void onCommitted(TransactionRecord record) {
        TransactionLogValue value = record.value();
        if (value == null) {
            onExpired(record.transactionalId(), 0, Subject.transaction(record.transactionalId()), "the state");
        } else {
            retainedUntilMs.put(record.transactionalId(), value.transactionLastUpdateTimestampMs()
                    + shortest(BrokerConfigKeys.TRANSACTIONAL_ID_EXPIRATION_MS));
        }
    }

    /** Whether a client's request may explain the tombstone of an offset. */
    boolean mayBeDeleted(OffsetCommitKey key) {
        return groupsWithDeletions.contains(key.group()) || recorder.wasDeleted(key.topic());
    }

    private long shortest(ConfigKey setting) {
        return cluster.nodes().stream().filter(ServerNode::isBroker).mapToLong(
                server -> Long.parseLong(server.setting(setting.name(), String.valueOf(setting.defaultValue())).trim()))
                .min().orElseThrow();
    }

    /** The shortest time that any broker may add to the offset retention for a topic. */
    private long extensionMs(String topic) {
        List<ServerNode> brokers = cluster.nodes().stream().filter(ServerNode::isBroker).toList();
        String setting = BrokerConfigKeys.OFFSETS_RETENTION_MINUTES.name();
        if (brokers.stream().anyMatch(server -> !server.setting(setting, "").isEmpty())) {
            return 0;
        }
        return brokers.stream().flatMap(server -> retentions.of(topic, server))
                .mapToLong(RetentionCheck::maxAgeMs).min().orElseThrow();
    }

    private void onExpired(Object key, long extensionMs, Subject subject, String what) {
        Long untilMs = retainedUntilMs.remove(key);
        if (untilMs != null && skew.maxClockMs() - untilMs < extensionMs && !recorder.isBeyondBudget()) {
            recorder.broken("expired-too-early", Scope.of(subject), what + " of " + subject + " expired at "
                    + skew.maxClockMs() + " or earlier, but its retention time ends at " + untilMs + " plus "
                    + extensionMs + " ms");
        }
    }
}
