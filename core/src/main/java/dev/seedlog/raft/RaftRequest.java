package dev.seedlog.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request between quorum replicas. The fields match the corresponding Kafka request, restricted to the single
 * metadata log partition.
 */
public sealed interface RaftRequest {

    /** The sender's cluster id. */
    @Nullable String clusterId();

    /**
     * Vote (52): requests a vote, or a pre-vote (KIP-996).
     *
     * @param voter the receiver; {@link ReplicaKey#NONE} in old versions
     * @param epoch the candidate's epoch; in a pre-vote, its current one
     * @param candidate the sender
     * @param lastEpoch the epoch of the candidate's last record
     * @param lastOffset the candidate's log end offset
     */
    record Vote(@Nullable String clusterId, ReplicaKey voter, int epoch, ReplicaKey candidate, int lastEpoch,
            long lastOffset,
            boolean preVote) implements RaftRequest {
    }

    /** BeginQuorumEpoch (53): a new leader announces its epoch to a voter. */
    record BeginQuorumEpoch(@Nullable String clusterId, ReplicaKey voter, int leaderId, int leaderEpoch,
            Endpoints leaderEndpoints) implements RaftRequest {
    }

    /**
     * EndQuorumEpoch (54): a leader resigns.
     *
     * @param preferredCandidates the successors, most caught up first
     */
    record EndQuorumEpoch(@Nullable String clusterId, int leaderId, int leaderEpoch,
            List<ReplicaKey> preferredCandidates,
            Endpoints leaderEndpoints) implements RaftRequest {
    }

    /**
     * Fetch (1): requests records from {@code fetchOffset} on, and acknowledges that all earlier records are durable.
     *
     * @param replica the sender; id -1 for a sender that is not a replica
     * @param lastFetchedEpoch the epoch of the record before {@code fetchOffset}; 0 if there is none
     * @param highWatermark the sender's high watermark, or -1; {@link Long#MAX_VALUE} if the response need not wait for
     *     a new one (KIP-1166)
     * @param maxWaitMs the maximum wait for the response
     */
    record Fetch(@Nullable String clusterId, ReplicaKey replica, int currentLeaderEpoch, long fetchOffset,
            int lastFetchedEpoch,
            long highWatermark, int maxBytes, int maxWaitMs) implements RaftRequest {
    }

    /**
     * AddRaftVoter (80): adds a voter (KIP-853).
     *
     * @param ackWhenCommitted whether the response waits until the change is committed
     */
    record AddVoter(@Nullable String clusterId, Voter voter, boolean ackWhenCommitted) implements RaftRequest {
    }

    /** RemoveRaftVoter (81): removes a voter (KIP-853). */
    record RemoveVoter(@Nullable String clusterId, ReplicaKey voter) implements RaftRequest {
    }

    /** UpdateRaftVoter (82): updates a voter's address and supported range of kraft.version (KIP-853). */
    record UpdateVoter(@Nullable String clusterId, int currentLeaderEpoch, Voter voter) implements RaftRequest {
    }

    /** FetchSnapshot (59): requests a part of a snapshot (KIP-630). */
    record FetchSnapshot(@Nullable String clusterId, ReplicaKey replica, int currentLeaderEpoch, SnapshotId snapshotId,
            long position, int maxBytes) implements RaftRequest {
    }
}
