package dev.seedlog.replica.leader;

/**
 * An in-sync follower that consumers may fetch from.
 *
 * @param brokerId the follower
 * @param endOffset the follower's log end offset as of the last fetch
 * @param lagNanos the time since the follower was last caught up
 */
public record ReadableFollower(int brokerId, long endOffset, long lagNanos) {
}
