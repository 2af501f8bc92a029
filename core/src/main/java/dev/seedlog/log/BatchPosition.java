package dev.seedlog.log;

import dev.seedlog.base.FileRegion;

/**
 * A record batch located by a log lookup.
 *
 * @param baseOffset the first offset in the batch
 * @param lastOffset the last offset in the batch
 * @param maxTimestampMs the largest record timestamp in the batch
 * @param leaderEpoch the epoch of the leader that appended it
 * @param region the file region that contains the batch; the caller must release the reference
 */
public record BatchPosition(long baseOffset, long lastOffset, long maxTimestampMs, int leaderEpoch,
        FileRegion region) {
}
