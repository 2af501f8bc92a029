package dev.seedlog.raft;

/** A replica's replication progress, as tracked by the leader. */
final class ReplicaProgress {

    final ReplicaKey key;
    /** The durable end offset; -1 before the first fetch in this epoch. */
    long endOffset = -1;
    /** The time of the last fetch, or -1. */
    long lastFetchNanos = -1;
    /** The latest time at which the replica is known to have been caught up with the leader's log end offset, or -1. */
    long lastCaughtUpNanos = -1;
    /** Whether the replica has acknowledged this leader, by responding to BeginQuorumEpoch or by fetching. */
    boolean acknowledged;

    private long leaderEndAtLastFetch = -1;

    ReplicaProgress(ReplicaKey key) {
        this.key = key;
    }

    void fetched(long fetchOffset, long leaderEndOffset, long now) {
        if (fetchOffset >= leaderEndOffset) {
            lastCaughtUpNanos = Math.max(now, lastCaughtUpNanos);
        } else if (lastFetchNanos >= 0 && fetchOffset >= leaderEndAtLastFetch) {
            lastCaughtUpNanos = Math.max(lastFetchNanos, lastCaughtUpNanos);
        }
        endOffset = fetchOffset;
        lastFetchNanos = Math.max(now, lastFetchNanos);
        leaderEndAtLastFetch = leaderEndOffset;
        acknowledged = true;
    }
}
