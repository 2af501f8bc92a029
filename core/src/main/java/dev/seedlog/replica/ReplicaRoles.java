package dev.seedlog.replica;

import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.replica.follower.FollowerReadView;
import dev.seedlog.replica.follower.FollowerReads;
import dev.seedlog.replica.leader.LeaderContext;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes replicas leaders or followers, ends their roles, and notifies the {@link LeadershipListener}s. A replica has no
 * role while it is marked as having lost records ({@link IncompleteReplicas}) or its log directory is offline.
 */
final class ReplicaRoles {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRoles.class);

    private final int brokerId;
    private final LogDirectories directories;
    private final TopicConfigs configs;
    private final Replication replication;
    private final IncompleteReplicas incomplete;
    private final LeaderContext context;
    private final List<LeadershipListener> listeners = new ArrayList<>();
    private final FollowerReads followerReads = new FollowerReads();

    ReplicaRoles(int brokerId, LogDirectories directories, TopicConfigs configs, Replication replication,
            IncompleteReplicas incomplete, LeaderContext context) {
        this.brokerId = brokerId;
        this.directories = directories;
        this.configs = configs;
        this.replication = replication;
        this.incomplete = incomplete;
        this.context = context;
    }

    void listen(LeadershipListener listener) {
        listeners.add(listener);
    }

    /** Makes the replica a leader or follower according to its metadata. The log must have no queued appends. */
    void update(Replica replica) {
        PartitionImage partition = replica.metadata();
        replica.requireLog().setFullyReplicated(partition.isr().size() == partition.replicas().size());
        boolean isComplete = incomplete.update(replica, partition);
        boolean isOnline = directories.of(replica.requireLog()).health().isOnline();
        if (!isOnline || !isComplete) {
            end(replica, isOnline ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.KAFKA_STORAGE_ERROR);
            replication.following().unfollow(replica.requireLog());
        } else if (partition.leader() == brokerId) {
            replication.following().unfollow(replica.requireLog());
            lead(replica, partition);
        } else {
            if (replica.follower() == null || replica.follower().leaderEpoch() != partition.leaderEpoch()) {
                end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER);
                replica.follow(
                        new FollowerReadView(replica.requireLog(), partition.leaderEpoch(), followerReads::awaited));
            }
            followLeader(replica, partition);
        }
    }

    private void followLeader(Replica replica, PartitionImage partition) {
        if (!partition.hasLeader()) {
            replication.following().unfollow(replica.requireLog());
        } else if (replication.following().epochOf(replica.requireLog()) != partition.leaderEpoch()) {
            replica.requireLog().probes().report(LOG, new ReplicaEvent.BecameFollower(replica.name(), brokerId,
                    partition.leader(), partition.leaderEpoch(), replica.requireLog().extent()));
            try {
                replication.following().follow(partition.leader(), replica.topicId(), replica.requireLog(),
                        partition.leaderEpoch(), partition.isr().containsInt(brokerId));
            } catch (LogDirectoryOffline e) {
                LOG.debug("Partition {}: failed to become a follower: {}", replica, e.getMessage());
            }
        }
    }

    private void lead(Replica replica, PartitionImage partition) {
        if (replica.leader() != null) {
            if (replica.leader().update(partition)) {
                listeners.forEach(listener -> listener.onNewEpoch(replica));
            }
            return;
        }
        end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        if (hasLaterBatches(replica.requireLog(), partition.leaderEpoch())) {
            // A leader would treat these batches as corrupt, and its followers would truncate them.
            replica.requireLog().probes().report(LOG, new ReplicaEvent.AheadOfMetadata(replica.name(),
                    replica.requireLog().leaderEpochs().latestEpoch(), partition.leaderEpoch()));
            return;
        }
        if (!replica.requireLog().isAppendable() || replica.awaitsResignation(brokerId, context.brokers())
                || !listeners.stream().allMatch(listener -> listener.prepareToLead(replica))) {
            // A truncation must be durable before the log gets new records. A corrupt log leads only as a last resort.
            replica.awaitLead(partition);
            return;
        }
        replica.requireLog().probes().report(LOG, new ReplicaEvent.BecameLeader(replica.name(), brokerId,
                partition.leaderEpoch(), replica.requireLog().extent()));
        replica.lead(new PartitionLeader(replica.requireLog(), partition, configs.settings(replica.topic()), context));
        listeners.forEach(listener -> listener.onLeading(replica));
    }

    /**
     * Whether the log ends with several batches from a later leader epoch. The batch checksum does not cover the epoch,
     * so a single such batch may just be a flipped bit.
     */
    private static boolean hasLaterBatches(PartitionLog log, int leaderEpoch) {
        if (log.leaderEpochs().epochOf(log.logEndOffset() - 1) <= leaderEpoch) {
            return false;
        }
        try {
            BatchPosition last = log.batchAt(log.logEndOffset() - 1);
            if (last != null) {
                last.region().release();
            }
            return last != null && log.leaderEpochs().epochOf(last.baseOffset() - 1) > leaderEpoch;
        } catch (CorruptFileException | LogDirectoryOffline e) {
            // A repair or the directory's listener ends this role.
            return false;
        }
    }

    /** The replica's log has changed: its leader checks the high watermark and the waiting requests. */
    void wake(Replica replica) {
        if (replica.leader() != null) {
            replica.leader().logMoved();
        }
        for (LeadershipListener listener : listeners) {
            if (replica.leader() != null) {
                listener.onHighWatermark(replica);
            }
        }
    }

    /** Ends the replica's role. Waiting requests get the error. */
    void end(Replica replica, ErrorCode why) {
        boolean led = replica.leader() != null;
        replica.end(why);
        if (led) {
            listeners.forEach(listener -> listener.onEnded(replica));
        }
    }

    /** Retries a pending transition to leader, for example after a truncation has become durable. */
    void onAppendable(Replica replica) {
        if (replica.awaitingLead() != null) {
            lead(replica, replica.awaitingLead());
        }
    }

    /** Wakes consumers that are waiting for a follower's records, at the end of an event loop iteration. */
    void endTurn() {
        followerReads.endTurn();
    }
}
