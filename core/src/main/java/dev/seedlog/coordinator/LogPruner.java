package dev.seedlog.coordinator;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.replica.leader.PartitionLeader;

/**
 * Deletes the prefix of a coordinator's log that newer snapshot records have made redundant. The snapshots must reach
 * the disk first, or a power failure could preserve the deletion but lose the snapshots. Pruning therefore takes two
 * rounds: the first remembers the offset to prune up to and requests a flush, and the second deletes the prefix.
 */
final class LogPruner {

    private final PartitionLeader leader;
    private long firstNeededOffset;
    private long snapshotsEndOffset;

    LogPruner(PartitionLeader leader) {
        this.leader = leader;
    }

    /** Does one round. The records below {@code nextNeededOffset} are redundant, and that fact is committed. */
    void prune(long nextNeededOffset) {
        PartitionLog log = leader.log();
        if (leader.isEpochEnded() || !log.isOnline() || log.flushedEndOffset() < snapshotsEndOffset) {
            return;
        }
        try {
            if (firstNeededOffset > log.logStartOffset()) {
                leader.prune(firstNeededOffset);
            }
            if (nextNeededOffset > log.logStartOffset()) {
                firstNeededOffset = nextNeededOffset;
                snapshotsEndOffset = log.highWatermark();
                log.requestFlush();
            }
        } catch (LogDirectoryOffline e) {
            // The directory's failure ends this coordinator.
        }
    }
}
