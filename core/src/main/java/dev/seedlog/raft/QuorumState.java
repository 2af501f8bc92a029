package dev.seedlog.raft;

/**
 * A Raft replica's durable election state. The epoch and vote are persisted before the replica sends any message in
 * that epoch. The leader id is persisted so that a restarted leader does not lead or vote in its old epoch again.
 *
 * @param epoch the latest known epoch; 0 before the first election
 * @param leaderId the leader in that epoch, or -1
 * @param voted the vote in this epoch, or {@link ReplicaKey#NONE}
 */
public record QuorumState(int epoch, int leaderId, ReplicaKey voted) {

    /** The state before the first election. */
    public static final QuorumState INITIAL = new QuorumState(0, -1, ReplicaKey.NONE);

    /** Whether the leader is known. */
    public boolean hasLeader() {
        return leaderId >= 0;
    }

    /** Whether this replica has voted in the epoch. */
    public boolean hasVoted() {
        return voted.isPresent();
    }
}
