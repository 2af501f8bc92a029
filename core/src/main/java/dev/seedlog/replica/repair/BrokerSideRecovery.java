package dev.seedlog.replica.repair;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.LogRanking;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.repair.PeerLogs.PartitionInEpoch;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.report.LogEndReports;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets an Apache Kafka controller to elect a leader for a partition whose last eligible replica has lost records (see
 * {@code IncompleteReplicas}).
 *
 * <p>A Kafka controller does not compare logs, and treats a replica that has lost records as offline, because the
 * broker reports the loss by assigning the replica to a reserved directory id. The replica's broker therefore compares
 * the logs itself. If no other replica has a more up-to-date log, the broker reports the replica's real log directory
 * along with its log end, which makes the replica electable again. A Kafka controller reads only the directory and a
 * Seedlog controller reads only the log end, so the same report works for both.
 *
 * <p>If another replica has a more up-to-date log, electing the local replica would truncate that log. Kafka has no
 * request to elect a specific replica, so the partition waits for an operator or a Seedlog controller. The same
 * applies if the last known leader is intact, because Kafka elects that replica only once the ELR is empty.
 */
public final class BrokerSideRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSideRecovery.class);
    /** The time between rounds, which is long enough for a Seedlog controller to elect a leader first. */
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(2);

    private final ShardEnv env;
    private final int brokerId;
    private final MetadataView metadata;
    private final ReplicaManager replicas;
    private final DirectoryReports reports;
    private final PeerLogs peers;
    private final Timer timer;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);
    /** The log ends that other brokers have returned since the last round. */
    private final Map<PartitionInEpoch, Map<Integer, ReplicaLogEnd>> revealed = new LinkedHashMap<>();
    private final Set<Integer> askedBrokers = new TreeSet<>();

    /** Recovers the partitions of a shard's replicas. */
    public BrokerSideRecovery(ShardEnv env, int brokerId, MetadataView metadata, ReplicaManager replicas,
            DirectoryReports reports, PeerLogs peers) {
        this.env = env;
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.replicas = replicas;
        this.reports = reports;
        this.peers = peers;
        this.timer = env.timers().create("broker-side recovery", this::runRound);
    }

    /** Schedules a check for leaderless partitions, if any registered controller may be running Apache Kafka. */
    public void schedule() {
        if (!timer.armed() && metadata.image().cluster().controllers().values().stream()
                .anyMatch(controller -> !controller.isSeedlog())) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    /** Stops permanently. */
    public void stop() {
        timer.stop();
    }

    private void runRound() {
        Map<Integer, List<PartitionInEpoch>> questions = new TreeMap<>();
        for (Replica replica : replicas.all()) {
            PartitionImage partition = replica.metadata();
            if (partition.hasLeader() || !partition.nextLeaders().containsInt(brokerId)) {
                continue;
            }
            schedule();
            PartitionLog log = replica.log();
            if (log == null || log.isClosed() || !log.isOnline() || log.corruption().isEndMissing()) {
                continue;
            }
            if (partition.needsUncleanRecovery()) {
                var key = new PartitionInEpoch(replica.name(), replica.topicId(), partition.leaderEpoch());
                List<Integer> others = partition.replicas().stream()
                        .filter(id -> id != brokerId && metadata.image().cluster().broker(id) != null).toList();
                compare(replica, others, revealed.getOrDefault(key, Collections.emptyMap()));
                others.forEach(id -> questions.computeIfAbsent(id, any -> new ArrayList<>()).add(key));
            } else if (partition.reliesOnLastKnownLeader() && partition.isIncomplete(brokerId)) {
                warnOfBetterLog(replica, partition.lastKnownElr().getInt(0));
            } else if (replica.assignedDirectory().equals(replicas.moves().directoryOf(replica))) {
                // Kafka bases the election on the directory that the replica had before the report, so a second report
                // is needed.
                reports.assign(replica.id(), replica.assignedDirectory());
            }
        }
        revealed.clear();
        questions.forEach(this::ask);
    }

    private void ask(int peer, List<PartitionInEpoch> partitions) {
        if (askedBrokers.add(peer)) {
            peers.findEnds(peer, partitions, ends -> {
                askedBrokers.remove(peer);
                ends.forEach((key, end) -> revealed.computeIfAbsent(key, any -> new TreeMap<>()).put(peer, end));
            });
        }
    }

    private void compare(Replica replica, List<Integer> others, Map<Integer, ReplicaLogEnd> ends) {
        if (!ends.keySet().containsAll(others)) {
            return;
        }
        PartitionImage partition = replica.metadata();
        ReplicaLogEnd own = LogEndReports.endOf(replica.requireLog(), partition, brokerId);
        // The local log comes first and so wins ties, because it is the only log that Kafka's controller can elect. An
        // empty log cannot fill a gap, so it does not count as intact.
        List<LogRanking.Candidate> candidates =
                new ArrayList<>(List.of(new LogRanking.Candidate(brokerId, own, false)));
        ends.forEach((peer, end) -> candidates
                .add(new LogRanking.Candidate(peer, end, !partition.isIncomplete(peer) && end.lastEpoch() >= 0)));
        LogRanking.Candidate best = LogRanking.best(candidates);
        if (best == null) {
            return;
        }
        if (best.broker() == brokerId) {
            env.probes().hit("replica.recovery.own-log-is-best");
            reports.repeatLogEnd(replica.id(), replicas.moves().directoryOf(replica), own);
        } else {
            warnOfBetterLog(replica, best.broker());
        }
    }

    private void warnOfBetterLog(Replica replica, int otherBrokerId) {
        env.probes().hit("replica.recovery.other-log-is-best");
        warnings.add(env.clock().nanoTime(), "Partition " + replica.name() + ": offline, because broker " + brokerId
                + " has lost records that broker " + otherBrokerId + " may have",
                ". Kafka's controller does not elect that broker by itself; see specs/guides/migrate.md,"
                        + " \"A partition has no leader\"");
    }
}
