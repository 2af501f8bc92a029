package dev.seedlog.log.epoch;

/**
 * The start of a leader epoch in a log.
 *
 * @param epoch the leader epoch
 * @param startOffset the epoch's first offset
 */
public record EpochEntry(int epoch, long startOffset) {
}
