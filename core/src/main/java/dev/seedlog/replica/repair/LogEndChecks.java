package dev.seedlog.replica.repair;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.repair.PeerLogs.PartitionInEpoch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the tail that recovery cut from a log held acknowledged records. After a power failure, a torn
 * write and a corrupt batch look the same, so only the other replicas can tell. Without this check, a replica that is
 * still in the ISR could be elected, and its intact followers would truncate those records.
 *
 * <p>A replica with an {@linkplain dev.seedlog.log.integrity.CorruptRanges#isEndUnverified unverified end} follows
 * normally, and is verified once it has caught up with the leader. If it is elected first, it does not lead yet, but
 * asks the other ISR and ELR members for their log ends:
 *
 * <ul>
 *   <li>If a member has a longer log, the replica reports itself as incomplete, and the controller elects another
 *       member. Leader epochs do not matter: every member had all acknowledged records, so a longer log has at least
 *       as many of them.
 *   <li>If all members have responded, or {@code seedlog.log.comparison.timeout.ms} has passed, the replica leads. Torn
 *       writes are normal, so the partition must not depend on an absent broker.
 * </ul>
 *
 * <p>A Kafka controller may not elect another member, so there is no check while such a controller is registered.
 * There is also no check if the metadata version has no directory assignments, which the report requires.
 */
public final class LogEndChecks {

    private static final Logger LOG = LoggerFactory.getLogger(LogEndChecks.class);
    private static final long INTERVAL_NANOS = Nanos.ofMillis(100);

    private final Clock clock;
    private final int brokerId;
    private final MetadataView metadata;
    private final ReplicaManager replicas;
    private final PeerLogs peers;
    private final long timeoutNanos;
    private final Timer timer;
    /** The brokers with a query in flight. */
    private final Set<Integer> askedBrokers = new TreeSet<>();
    /** The checks of the last round. A new leader epoch starts a new check. */
    private Map<PartitionInEpoch, Check> checks = new LinkedHashMap<>();

    /** The start of a check, and the log ends that other brokers have returned since then. */
    private record Check(long startNanos, Map<Integer, ReplicaLogEnd> ends) {
    }

    /** @param timeoutMs {@code seedlog.log.comparison.timeout.ms} */
    public LogEndChecks(ShardEnv env, int brokerId, MetadataView metadata, ReplicaManager replicas, PeerLogs peers,
            long timeoutMs) {
        this.clock = env.clock();
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.replicas = replicas;
        this.peers = peers;
        this.timeoutNanos = Nanos.ofMillis(timeoutMs);
        this.timer = env.timers().create("log end checks", this::runRound);
    }

    /** Schedules a round. Call at startup and after a metadata change, which may open a recovered log. */
    public void schedule() {
        if (!timer.armed()) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    /** Stops permanently. */
    public void stop() {
        timer.stop();
    }

    private void runRound() {
        Map<PartitionInEpoch, Check> previous = checks;
        checks = new LinkedHashMap<>();
        Map<Integer, List<PartitionInEpoch>> questions = new TreeMap<>();
        for (Replica replica : replicas.all()) {
            PartitionLog log = replica.log();
            if (log == null || log.isClosed() || !log.isOnline() || !log.corruption().isEndUnverified()) {
                continue;
            }
            var key = new PartitionInEpoch(replica.name(), replica.topicId(), replica.metadata().leaderEpoch());
            Check check = previous.getOrDefault(key, new Check(clock.nanoTime(), new TreeMap<>()));
            checks.put(key, check);
            advance(replica, check).forEach(id -> questions.computeIfAbsent(id, any -> new ArrayList<>()).add(key));
        }
        questions.forEach(this::ask);
        if (!checks.isEmpty()) {
            schedule();
        }
    }

    /** Decides what the responses so far allow, and returns the brokers whose responses are still needed. */
    private List<Integer> advance(Replica replica, Check check) {
        PartitionImage partition = replica.metadata();
        boolean hasKafkaController = metadata.image().cluster().controllers().values().stream()
                .anyMatch(controller -> !controller.isSeedlog());
        if (hasKafkaController || !metadata.image().metadataVersion().hasDirectories()) {
            onVerified(replica);
        } else if (partition.leader() == brokerId) {
            return replica.isWaitingToLead() ? advanceElected(replica, check) : List.of();
        } else if (partition.hasLeader()) {
            ReplicaLogEnd leaderEnd = check.ends.get(partition.leader());
            if (leaderEnd == null) {
                return List.of(partition.leader());
            } else if (replica.requireLog().logEndOffset() >= leaderEnd.endOffset()) {
                onVerified(replica);
            }
        }
        return List.of();
    }

    private List<Integer> advanceElected(Replica replica, Check check) {
        PartitionLog log = replica.requireLog();
        List<Integer> awaited = new ArrayList<>();
        for (int member : replica.otherEligibleReplicas(brokerId)) {
            ReplicaLogEnd end = check.ends.get(member);
            if (end == null) {
                awaited.add(member);
            } else if (end.endOffset() > log.logEndOffset()) {
                LOG.warn("Partition {}: recovery cut the log at offset {}, but the log of broker {} ends at offset {}",
                        replica, log.logEndOffset(), member, end.endOffset());
                log.probes().hit("replica.log-end.other-log-is-longer");
                log.corruption().addMissingEnd();
                replicas.roles().update(replica);
                return List.of();
            }
        }
        if (!awaited.isEmpty() && clock.nanoTime() - check.startNanos < timeoutNanos) {
            return awaited;
        } else if (!awaited.isEmpty()) {
            LOG.warn(
                    "Partition {}: leading with a log that recovery cut at offset {}, because brokers {} did not report"
                            + " their logs within seedlog.log.comparison.timeout.ms",
                    replica, log.logEndOffset(), awaited);
        }
        onVerified(replica);
        return List.of();
    }

    private void onVerified(Replica replica) {
        replica.requireLog().corruption().onEndVerified();
        replicas.roles().onAppendable(replica);
    }

    private void ask(int peer, List<PartitionInEpoch> partitions) {
        if (askedBrokers.add(peer)) {
            peers.findEnds(peer, partitions, ends -> {
                askedBrokers.remove(peer);
                ends.forEach((key, end) -> {
                    Check check = checks.get(key);
                    if (check != null) {
                        check.ends.put(peer, end);
                    }
                });
            });
        }
    }
}
