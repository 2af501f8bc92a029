package dev.seedlog.replica.follower;

/**
 * The position of a followed partition as the leader's fetch session remembers it (KIP-227). A fetch names the
 * partition only if its position differs from this one.
 */
record SessionPosition(long fetchOffset, int lastEpoch, long highWatermark, long logStartOffset) {
}
