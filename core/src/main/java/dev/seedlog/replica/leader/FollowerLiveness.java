package dev.seedlog.replica.leader;

/**
 * Provides the time of the last fetch in a follower's fetch session. A partition leader needs this to measure lag,
 * because it does not see individual fetches while the partition is idle in the session.
 */
public interface FollowerLiveness {

    /** The time of the follower's last fetch. */
    long lastFetchNanos();
}
