package dev.seedlog.raft;

/**
 * The kernel's view of the log after the effects of all previous steps. The kernel itself tracks the appends and
 * truncations of the current step.
 */
public interface RaftLogView {

    long startOffset();

    /** The log end offset and the last record's epoch. For an empty log, those of the snapshot before it, or 0. */
    OffsetAndEpoch end();

    /** The durable end offset; only used at the start. */
    long flushedEndOffset();

    /**
     * The largest epoch up to {@code epoch}, and its end offset. Without such an epoch, the log start offset and the
     * epoch of the snapshot there, or 0.
     */
    OffsetAndEpoch endOffsetForEpoch(int epoch);

    /** The latest complete snapshot, or {@link SnapshotId#NONE}. */
    SnapshotId latestSnapshotId();

    /** The snapshot that ends at the log start offset; {@link SnapshotId#NONE} if the log starts at 0. */
    SnapshotId earliestSnapshotId();

    /** The size of a complete snapshot; -1 if it does not exist. */
    long snapshotSizeBytes(SnapshotId id);
}
