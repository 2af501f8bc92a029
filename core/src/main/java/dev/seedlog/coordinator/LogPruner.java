package dev.seedlog.coordinator;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.replica.leader.PartitionLeader;

/**
 * Deletes the start of a coordinator's log that later snapshots have replaced. A power cut must not keep the deletion
 * and lose the snapshots. So a round only notes the offset and requests a flush, and the next round deletes.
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
