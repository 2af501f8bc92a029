package dev.seedlog.quorum.storage;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.quorum.snapshot.SnapshotStore;
import dev.seedlog.raft.OffsetAndEpoch;
import dev.seedlog.raft.RaftLogView;
import dev.seedlog.raft.SnapshotId;
import java.util.List;

/** The Raft kernel's view of the metadata log and its snapshots, including queued writes. */
public final class MetadataLogView implements RaftLogView {

    private final PartitionLog log;
    private final SnapshotStore snapshots;

    public MetadataLogView(PartitionLog log, SnapshotStore snapshots) {
        this.log = log;
        this.snapshots = snapshots;
    }

    @Override
    public long startOffset() {
        return log.logStartOffset();
    }

    @Override
    public OffsetAndEpoch end() {
        log.write();
        List<EpochEntry> epochs = epochs();
        return new OffsetAndEpoch(log.logEndOffset(),
                epochs.isEmpty() ? earliestSnapshotEpoch() : epochs.getLast().epoch());
    }

    @Override
    public long flushedEndOffset() {
        return log.flushedEndOffset();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        // The epoch cache only contains written batches, so queued ones are written first.
        log.write();
        List<EpochEntry> entries = epochs();
        int found = -1;
        while (found + 1 < entries.size() && entries.get(found + 1).epoch() <= epoch) {
            found++;
        }
        if (found < 0) {
            return new OffsetAndEpoch(log.logStartOffset(), earliestSnapshotEpoch());
        }
        long end = found + 1 < entries.size() ? entries.get(found + 1).startOffset() : log.logEndOffset();
        return new OffsetAndEpoch(end, entries.get(found).epoch());
    }

    /**
     * Returns the leader epoch entries. An empty log reports none and takes its epoch from the preceding snapshot,
     * because the epoch cache may still describe records that the snapshot replaced.
     */
    private List<EpochEntry> epochs() {
        return log.logEndOffset() == log.logStartOffset() ? List.of() : log.leaderEpochs().local().entries();
    }

    private int earliestSnapshotEpoch() {
        SnapshotId snapshot = earliestSnapshotId();
        return snapshot.isPresent() ? snapshot.epoch() : 0;
    }

    @Override
    public SnapshotId latestSnapshotId() {
        return snapshots.latest();
    }

    @Override
    public SnapshotId earliestSnapshotId() {
        return log.logStartOffset() == 0 ? SnapshotId.NONE : snapshots.earliestFrom(log.logStartOffset());
    }

    @Override
    public long snapshotSizeBytes(SnapshotId id) {
        return snapshots.sizeBytes(id);
    }
}
