package dev.seedlog.raft;

import org.jspecify.annotations.Nullable;

/** The state that a Raft replica keeps while it is a follower. */
final class FollowerState implements RoleState {

    final int leaderId;
    long fetchDeadline;
    /** Whether the leader has responded to a fetch, which confirms that it is the leader. */
    boolean hasFetched;
    /**
     * Whether the leader itself has sent its address, which does not change within its epoch. Until then, the addresses
     * from other replicas are used, since the voter set may be outdated.
     */
    boolean leaderSaidWhere;
    /**
     * Whether the connection to the leader was reset and new ones are refused. Then this replica grants pre-votes, and
     * starts an election at {@link #earlyElectionDeadline}.
     */
    boolean leaderRefuses;
    /** The time of an early election because the leader refuses connections, or never. */
    long earlyElectionDeadline = RaftOutput.NO_DEADLINE;
    /** When to send the next UpdateRaftVoter request, if this replica's entry in the voter set is outdated. */
    long updateVoterDeadline;
    /** The snapshot being fetched. */
    @Nullable SnapshotId snapshot;
    /** The number of bytes of the snapshot received so far. */
    long snapshotPosition;

    FollowerState(int leaderId, long fetchDeadline) {
        this.leaderId = leaderId;
        this.fetchDeadline = fetchDeadline;
    }

    /** Records a sign of life from the leader. */
    void heard() {
        leaderRefuses = false;
        earlyElectionDeadline = RaftOutput.NO_DEADLINE;
    }

    /**
     * Whether the leader is alive as far as this replica knows. The fetch deadline is checked because an observer keeps
     * following an unresponsive leader. That observer may have become a voter without knowing it yet, and its vote may
     * be needed for a majority.
     */
    boolean leaderResponds(long now) {
        return hasFetched && !leaderRefuses && now < fetchDeadline;
    }

    /** The time of the next election, unless the leader sends something before. */
    long electionDeadline() {
        return Math.min(fetchDeadline, earlyElectionDeadline);
    }

    @Override
    public RaftRole role() {
        return RaftRole.FOLLOWER;
    }
}
