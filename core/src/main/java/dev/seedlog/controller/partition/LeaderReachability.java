package dev.seedlog.controller.partition;

import dev.seedlog.base.Nanos;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces partition leaders that send heartbeats, but to which no follower can connect. Without an election, such a
 * partition would reject acks=all writes until the network is repaired.
 *
 * <p>The evidence comes from the followers' heartbeats, because a leader cannot distinguish its own isolation from
 * followers that are dead or slow. The election is the same as if the leader had been fenced: the successor is in the
 * ISR or ELR. Enough replicas must be able to reach the successor, so leadership does not alternate between two brokers
 * that cannot reach each other.
 */
public final class LeaderReachability {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderReachability.class);
    /**
     * The maximum age of the leader's and the followers' heartbeats. Followers take longer than this to report a
     * leader, so a leader that has vanished entirely still gets its session timeout.
     */
    private static final long MAX_HEARTBEAT_AGE_NANOS = Nanos.ofSeconds(4);
    /**
     * How long a successor must have been reachable. When a link is repaired, the two sides withdraw their reports at
     * different times, and an election in between would discard the acks=1 records of the entire outage.
     */
    private static final long MIN_REACHABLE_NANOS = Nanos.ofSeconds(30);

    private final MetadataImage image;
    private final PartitionIndex partitions;
    private final LeadershipChanges changes;
    private final BrokerSessions sessions;

    public LeaderReachability(ControllerState controller, LeadershipChanges changes) {
        this.image = controller.image();
        this.partitions = controller.partitions();
        this.changes = changes;
        this.sessions = controller.sessions();
    }

    /** Elects new leaders where possible, for the partitions whose leaders a broker has just reported. */
    public List<MetadataRecord> elect(int reporter, long nowNanos) {
        IntPredicate isHealthy = id -> sessions.isHealthySince(id, nowNanos - MAX_HEARTBEAT_AGE_NANOS);
        List<MetadataRecord> records = new ArrayList<>();
        Set<Integer> replaced = new TreeSet<>();
        image.cluster().brokers().keySet().stream()
                .filter(leader -> sessions.cannotReach(reporter, leader) && isHealthy.test(leader))
                .flatMap(partitions::ledBy).forEach(each -> {
                    MetadataRecord record =
                            replaceLeader(each.topic(), each.number(), each.partition(), isHealthy, nowNanos);
                    if (record != null) {
                        records.add(record);
                        replaced.add(each.partition().leader());
                    }
                });
        if (!records.isEmpty()) {
            LOG.warn("Electing new leaders for {} partitions, because no follower can connect to brokers {}. Check"
                    + " their advertised listeners, DNS and firewalls.", records.size(), replaced);
        }
        return records;
    }

    private @Nullable MetadataRecord replaceLeader(TopicImage topic, int number, PartitionImage partition,
            IntPredicate isHealthy, long nowNanos) {
        int leader = partition.leader();
        List<Integer> live = partition.replicas().stream()
                .filter(changes.inOnlineDirectory(partition, image.cluster()::isActive)::test).toList();
        int minIsr = Math.min(changes.minIsr(topic.name()).forPartition(partition.assignment()),
                partition.replicas().size());
        // A single follower may itself be at fault, so a leader that can continue without that follower stays.
        if ((minIsr == 1 && live.size() <= 2) || !live.stream()
                .allMatch(id -> id == leader || (isHealthy.test(id) && sessions.cannotReach(id, leader)))) {
            return null;
        }
        IntPredicate mayLead = id -> id != leader && live.contains(id) && partition.isInSyncOrEligible(id)
                && live.stream().filter(other -> !sessions.failedToReachSince(other, id,
                        nowNanos - MIN_REACHABLE_NANOS))
                        .count() >= Math.max(2, minIsr);
        MetadataRecord record = changes.changer(topic, partition, mayLead)
                .isr(partition.isr().stream().filter(id -> id != leader).toList()).change(topic.id(), number);
        return record != null && mayLead.test(((PartitionChangeRecord) record.value()).leader()) ? record : null;
    }
}
