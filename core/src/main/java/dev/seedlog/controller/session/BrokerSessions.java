package dev.seedlog.controller.session;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.UnregisterBrokerRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sessions of all registered brokers on the active controller. */
public final class BrokerSessions {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerSessions.class);

    private final long timeoutNanos;
    private final RepeatedEvents absences = new RepeatedEvents(LOG::warn);
    private final Map<Integer, BrokerSession> sessions = new TreeMap<>();
    private final Map<Integer, Long> registrationOffsets = new TreeMap<>();
    private final StorageReports storage = new StorageReports();
    private boolean fencedEarly;
    private long fencedEarlyNanos;
    private long registrationNanos;

    public BrokerSessions(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    public void clear() {
        sessions.clear();
        registrationOffsets.clear();
        storage.clear();
        fencedEarly = false;
    }

    /** The disk usage and log sizes that brokers report in heartbeats. */
    public StorageReports storage() {
        return storage;
    }

    /** The time since a broker's last heartbeat, or since this controller has become active. */
    public long silenceNanos(int brokerId, long nowNanos) {
        BrokerSession session = sessions.get(brokerId);
        return session == null ? 0 : nowNanos - session.lastContactNanos();
    }

    /** Gives every broker a full session timeout, because heartbeats were lost while no controller was active. */
    public void beginAll(ClusterImage cluster, long nowNanos) {
        sessions.clear();
        for (int broker : cluster.brokers().keySet()) {
            sessions.put(broker, new BrokerSession(nowNanos));
        }
    }

    /**
     * Backdates a broker's new session by the time that its node is known to have been unresponsive. At least three
     * quarters of the session timeout remain, so that a live broker has time to send a heartbeat.
     */
    public void backdate(int brokerId, long silentNanos) {
        sessions.computeIfPresent(brokerId, (id,
                session) -> new BrokerSession(session.lastContactNanos() - Math.min(silentNanos, timeoutNanos / 4)));
    }

    /** Records the time of a broker registration. The session starts at this time once the record is applied. */
    public void registering(long nowNanos) {
        registrationNanos = nowNanos;
    }

    /** Starts a full session when a record registers a new process, and ends the session of an unregistered broker. */
    public void onApplied(MetadataRecord record, long offset, ClusterImage before) {
        if (record.value() instanceof RegisterBrokerRecord registration) {
            int brokerId = registration.brokerId();
            registrationOffsets.put(brokerId, offset);
            if (registration.brokerEpoch() != before.brokerEpoch(brokerId)) {
                sessions.put(brokerId, new BrokerSession(registrationNanos));
                storage.forget(brokerId);
            }
        } else if (record.value() instanceof UnregisterBrokerRecord gone) {
            registrationOffsets.remove(gone.brokerId());
            sessions.remove(gone.brokerId());
            storage.forget(gone.brokerId());
        }
    }

    /** The offset of a broker's last registration; 0 if it has none. */
    public long registrationOffset(int brokerId) {
        return registrationOffsets.getOrDefault(brokerId, 0L);
    }

    /** The session of a registered broker. */
    public BrokerSession of(int brokerId, long nowNanos) {
        return sessions.computeIfAbsent(brokerId, id -> new BrokerSession(nowNanos));
    }

    /** The session of a broker whose process has sent a heartbeat to this controller; otherwise null. */
    public @Nullable BrokerSession heard(int brokerId) {
        BrokerSession session = sessions.get(brokerId);
        return session != null && session.isHeard() ? session : null;
    }

    /**
     * Whether a broker is not fenced and has sent a heartbeat within the session timeout. Then another process with its
     * id is an error.
     */
    public boolean isAlive(BrokerImage broker, long nowNanos) {
        BrokerSession session = heard(broker.id());
        return session != null && !broker.fenced() && nowNanos - session.lastContactNanos() <= timeoutNanos;
    }

    /** Whether a broker has sent a heartbeat after a time. */
    public boolean heardSince(int brokerId, long nanos) {
        BrokerSession session = heard(brokerId);
        return session != null && session.lastContactNanos() > nanos;
    }

    /** Whether a broker's last heartbeat reported that it cannot connect to another broker. */
    public boolean cannotReach(int brokerId, int otherId) {
        BrokerSession session = heard(brokerId);
        return session != null && session.cannotReach(otherId);
    }

    /** Like {@link #cannotReach}, but also true if the other broker has not been reached since it registered. */
    public boolean mayNotReach(int brokerId, int otherId) {
        BrokerSession session = heard(brokerId);
        return session != null && session.mayNotReach(otherId);
    }

    /**
     * The active Seedlog brokers that have not confirmed that they can connect to a broker. A report counts only if the
     * peer had read the broker's registration, because an earlier report refers to the previous process.
     */
    public List<Integer> unconfirmedPeers(int brokerId, ClusterImage cluster) {
        long registrationOffset = registrationOffset(brokerId);
        return cluster.brokers().values().stream().filter(peer -> {
            BrokerSession session = heard(peer.id());
            return session == null || session.metadataOffset() < registrationOffset || session.mayNotReach(brokerId);
        }).filter(peer -> peer.id() != brokerId && peer.isActive() && peer.isSeedlog()).map(BrokerImage::id).toList();
    }

    /** Like {@link #mayNotReach}, but also true if any heartbeat after the given time reported the failure. */
    public boolean failedToReachSince(int brokerId, int otherId, long nanos) {
        BrokerSession session = heard(brokerId);
        return session != null && session.failedToReachSince(otherId, nanos);
    }

    /** Whether a broker's last heartbeat reported a stalled shard. */
    public boolean isStalled(int brokerId) {
        BrokerSession session = heard(brokerId);
        return session != null && session.isStalled();
    }

    /** Whether a broker has sent a heartbeat after a time, and has had no stalled shard since that time. */
    public boolean isHealthySince(int brokerId, long nanos) {
        return heardSince(brokerId, nanos) && !requireNonNull(heard(brokerId)).wasStalledSince(nanos);
    }

    /** Whether no broker was fenced early within the last session timeout. */
    public boolean mayFenceEarly(long nowNanos) {
        return !fencedEarly || nowNanos - fencedEarlyNanos >= timeoutNanos;
    }

    /** Records that a broker is fenced early now. */
    public void fencedEarly(long nowNanos) {
        fencedEarly = true;
        fencedEarlyNanos = nowNanos;
    }

    /** The lowest metadata offset that an active broker has read; {@code Long.MAX_VALUE} if no broker is active. */
    public long lowestActiveOffset(ClusterImage cluster) {
        long lowest = Long.MAX_VALUE;
        for (Map.Entry<Integer, BrokerSession> session : sessions.entrySet()) {
            BrokerImage broker = cluster.broker(session.getKey());
            if (broker != null && !broker.fenced() && !session.getValue().isShuttingDown()) {
                lowest = Math.min(lowest, session.getValue().metadataOffset());
            }
        }
        return lowest;
    }

    /** The broker whose session expired first, or -1. A fenced broker that is still in an ISR is returned once, too. */
    public int stale(ClusterImage cluster, long nowNanos) {
        int stale = -1;
        long first = Long.MAX_VALUE;
        for (Map.Entry<Integer, BrokerSession> session : sessions.entrySet()) {
            BrokerImage broker = cluster.broker(session.getKey());
            long last = session.getValue().lastContactNanos();
            // A session expires after broker.session.timeout.ms without a heartbeat.
            if (isAwaited(broker, session.getValue()) && nowNanos - last > timeoutNanos
                    && (stale < 0 || last < first)) {
                stale = session.getKey();
                first = last;
            }
        }
        return stale;
    }

    /** Warns that partitions are waiting for absent brokers, once the wait exceeds the session timeout. */
    public void logAbsent(List<Integer> brokers, long sinceNanos, long nowNanos) {
        if (nowNanos - sinceNanos > timeoutNanos) {
            absences.add(nowNanos, "Partitions have had no leader since 'seedlog recover', because the logs of brokers "
                    + brokers + " have not been compared yet",
                    ". Start these brokers, with all their log directories. To discard the records that only they have,"
                            + " unregister them, or run an unclean election for a partition");
        }
    }

    /** Reports the age of each broker's last heartbeat, and how many peers cannot connect to the broker. */
    public void report(MetricReport report, ClusterImage cluster, long nowNanos) {
        for (int broker : sessions.keySet()) {
            long peers = !cluster.isActive(broker) ? 0
                    : sessions.keySet().stream().filter(id -> mayNotReach(id, broker) && cluster.isActive(id)).count();
            report.gauge(MetricName.of("kafka.controller", "KafkaController", "DisconnectedPeerCount", "broker",
                    String.valueOf(broker)), peers);
        }
        sessions.forEach((broker, session) -> report.gauge(MetricName.of("kafka.controller", "KafkaController",
                "TimeSinceLastHeartbeatReceivedMs", "broker", String.valueOf(broker)),
                Nanos.toMillis(nowNanos - session.lastContactNanos())));
    }

    private static boolean isAwaited(@Nullable BrokerImage broker, BrokerSession session) {
        return broker != null && (!broker.fenced() || !session.isGivenUp());
    }

    /** The time when the next session expires. */
    public long nextDeadlineNanos(ClusterImage cluster) {
        long deadline = ReplicatedStateMachine.NEVER;
        for (Map.Entry<Integer, BrokerSession> session : sessions.entrySet()) {
            BrokerImage broker = cluster.broker(session.getKey());
            if (isAwaited(broker, session.getValue())) {
                deadline = Math.min(deadline, session.getValue().lastContactNanos() + timeoutNanos + 1);
            }
        }
        return deadline;
    }
}
