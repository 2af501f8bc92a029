package dev.seedlog.log;

import dev.seedlog.base.FileRegion;

/**
 * A batch found in a log.
 *
 * @param baseOffset its first offset
 * @param lastOffset its last offset
 * @param maxTimestampMs its records' largest timestamp
 * @param leaderEpoch the epoch of the leader that appended it
 * @param region its bytes; the caller must release the reference
 */
public record BatchPosition(long baseOffset, long lastOffset, long maxTimestampMs, int leaderEpoch,
        FileRegion region) {
}
