package dev.seedlog.raft;

import java.util.List;

/** The leader's view of the quorum, as returned by DescribeQuorum. */
public record QuorumDescription(int leaderId, int leaderEpoch, long highWatermark, List<Replica> voters,
        List<Replica> observers) {

    /**
     * A replica's progress as seen by the leader.
     *
     * @param endpoints its addresses; none for an observer
     * @param logEndOffset its durable end offset, for the leader its log end offset; -1 if it has not fetched in this
     *     epoch
     * @param lastFetchNanos the time of its last fetch on the leader's monotonic clock, or -1
     * @param lastCaughtUpNanos the time when it was last fully caught up, or -1
     */
    public record Replica(ReplicaKey key, Endpoints endpoints, long logEndOffset, long lastFetchNanos,
            long lastCaughtUpNanos) {
    }
}
