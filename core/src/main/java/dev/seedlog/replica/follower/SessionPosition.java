package dev.seedlog.replica.follower;

/**
 * A follower's position in one partition, as stored in the leader's fetch session (KIP-227). A fetch lists the
 * partition only if the current position differs from the stored position.
 */
record SessionPosition(long fetchOffset, int lastEpoch, long highWatermark, long logStartOffset) {
}
