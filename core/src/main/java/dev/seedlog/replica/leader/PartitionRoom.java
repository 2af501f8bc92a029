package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides at a leader what happens when replicas are {@linkplain DirectorySpace#isShort short of room}. Followers say
 * so in their fetches.
 *
 * <p>If {@code min.insync.replicas} members of the ISR have room, the others leave it. A follower then gets offsets but
 * no records, so it still applies deletions. The leader resigns last, so that its successor has room.
 *
 * <p>Otherwise the ISR stays as it is, and producers are rejected. A smaller ISR would stop the high watermark, and
 * with it transaction markers and retention. For example, with three replicas and a minimum of two, the first one that
 * runs short leaves. The second one stays, and the producers wait for it.
 */
public final class PartitionRoom {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRoom.class);

    private final PartitionLeader leader;
    private final PartitionLog log;
    private final LeaderContext context;
    /** Spares the appends of most partitions a look at each follower. */
    private boolean hasHadShortFollower;

    PartitionRoom(PartitionLeader leader, PartitionLog log, LeaderContext context) {
        this.leader = leader;
        this.log = log;
        this.context = context;
    }

    /** Records the directory that a follower's fetch names as short of room, or null. */
    public void onFetch(int brokerId, @Nullable String shortDirectory) {
        hasHadShortFollower |= shortDirectory != null;
        FollowerProgress follower = hasHadShortFollower ? replicas().follower(brokerId) : null;
        if (follower == null) {
            return;
        }
        follower.setShortDirectory(shortDirectory);
        FollowerProgress leaving = shortFollower(true);
        if (leaving != null && mayChangeIsr()) {
            leader.proposer().proposeChange(replicas().shrinkBy(leaving));
        }
    }

    /**
     * Whether a follower gets no records and stays out of the ISR. A short follower may join an ISR that is too small,
     * if it has all committed records.
     */
    public boolean isPaused(int brokerId) {
        FollowerProgress follower = hasHadShortFollower ? replicas().follower(brokerId) : null;
        return follower != null && follower.isShortOfRoom() && !replicas().isInMaximal(brokerId)
                && (leader.hasMinInsyncReplicas() || follower.endOffset() < log.highWatermark());
    }

    /** Resigns if this replica is short of room, and all other ISR members have room. Called until it has effect. */
    public void handOverIfShort() {
        if (!log.space().isShort() || InternalTopics.contains(log.partition().topic()) || !mayChangeIsr()
                || membersWithRoom() < replicas().committedCount() - 1) {
            return;
        }
        context.proposals().propose(new IsrProposal(log.topicId(), log.partition().partition(), leader.leaderEpoch(),
                replicas().partitionEpoch(), List.of(), new Resignation()));
    }

    private boolean mayChangeIsr() {
        return !leader.isEpochEnded() && !replicas().isProposing() && haveEnoughRoom();
    }

    private boolean haveEnoughRoom() {
        return membersWithRoom() >= leader.minInsyncReplicas();
    }

    private int membersWithRoom() {
        int count = log.space().isShort() ? 0 : 1;
        for (FollowerProgress follower : replicas().followers()) {
            if (replicas().isCommitted(follower.brokerId()) && follower.hasFetched() && !follower.isShortOfRoom()) {
                count++;
            }
        }
        return count;
    }

    private @Nullable FollowerProgress shortFollower(boolean mustBeInIsr) {
        for (FollowerProgress follower : replicas().followers()) {
            if (follower.isShortOfRoom() && (!mustBeInIsr || replicas().isCommitted(follower.brokerId()))) {
                return follower;
            }
        }
        return null;
    }

    /** The rejection of producers while too few replicas have room; otherwise null. */
    @Nullable AppendOutcome shortage(Acks acks) {
        if (!hasHadShortFollower && !log.space().isShort() || haveEnoughRoom()) {
            return null;
        }
        if (log.space().isShort()) {
            return rejection(context.brokerId(), log.space().directory());
        }
        FollowerProgress follower = shortFollower(acks != Acks.ALL || leader.hasMinInsyncReplicas());
        return follower == null ? null : rejection(follower.brokerId(), requireNonNull(follower.shortDirectory()));
    }

    /** Takes room for a producer's batch. Returns the rejection if there is none. */
    @Nullable AppendOutcome admit(int sizeBytes, Acks acks) {
        AppendOutcome shortage = shortage(acks);
        return shortage != null || log.space().tryTake(sizeBytes) ? shortage
                : rejection(context.brokerId(), log.space().directory());
    }

    private AppendOutcome rejection(int brokerId, String directory) {
        return AppendOutcome.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, "Too few replicas of " + log.partition()
                + " have room: log directory " + directory + " of broker " + brokerId + " has reached "
                + BrokerConfigKeys.SEEDLOG_DISK_RESERVE_BYTES + "; free space there");
    }

    private InSyncReplicas replicas() {
        return leader.replicas();
    }

    /** Receives the result of a resignation. The metadata ends the leadership. */
    private final class Resignation implements IsrResponse {

        @Override
        public void committed(AlterPartitionResponse.PartitionData state) {
            log.probes().report(LOG,
                    new ReplicaEvent.HandedOver(log.partition(), log.space().directory(), state.leaderId()));
        }

        @Override
        public void rejected(ErrorCode error) {
            LOG.debug("Partition {}: not handed over: {}", log.partition(), error);
        }
    }
}
