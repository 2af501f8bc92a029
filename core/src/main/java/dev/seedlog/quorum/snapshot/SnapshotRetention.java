package dev.seedlog.quorum.snapshot;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.raft.SnapshotId;
import java.util.List;

/**
 * Enforces retention on the metadata log. The oldest snapshot is deleted if it is older than
 * {@code metadata.max.retention.ms}, or if the snapshots and the log together exceed
 * {@code metadata.max.retention.bytes}. Log records before the oldest remaining snapshot are deleted too. The latest
 * snapshot is always kept.
 */
public final class SnapshotRetention {

    private final ShardEnv env;
    private final PartitionLog log;
    private final SnapshotStore snapshots;
    private final SnapshotPolicy policy;
    private final SnapshotReader reader;

    public SnapshotRetention(ShardEnv env, PartitionLog log, SnapshotStore snapshots, SnapshotPolicy policy,
            SnapshotReader reader) {
        this.env = env;
        this.log = log;
        this.snapshots = snapshots;
        this.policy = policy;
        this.reader = reader;
    }

    public void apply() {
        List<SnapshotId> ids = snapshots.ids();
        long totalBytes = snapshots.totalBytes() + log.sizeBytes();
        for (int i = 0; i + 1 < ids.size(); i++) {
            SnapshotId following = ids.get(i + 1);
            if (!isOld(ids.get(i)) && !(policy.retentionBytes() >= 0 && totalBytes > policy.retentionBytes())) {
                return;
            }
            if (!log.deleteRecordsBefore(following.endOffset(), DeletionCause.SNAPSHOT)) {
                return;
            }
            totalBytes -= snapshots.sizeBytes(ids.get(i));
            snapshots.deleteBefore(following.endOffset());
            env.probes().hit("quorum.snapshot.deleted");
        }
    }

    private boolean isOld(SnapshotId id) {
        if (policy.retentionMs() < 0) {
            return false;
        }
        long timestampMs = reader.readControls(snapshots.path(id)).lastContainedTimestampMs();
        return timestampMs >= 0 && env.clock().expiryMillis() - timestampMs > policy.retentionMs();
    }
}
