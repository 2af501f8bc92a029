package dev.seedlog.raft;

/**
 * Gives the Raft state machine read access to the log. The view includes the writes caused by all earlier inputs. The
 * state machine itself tracks the appends and truncations caused by the input that it is currently processing.
 */
public interface RaftLogView {

    long startOffset();

    /** The log end offset and the last record's epoch. For an empty log, those of the snapshot before it, or 0. */
    OffsetAndEpoch end();

    /** The durable end offset; only used at the start. */
    long flushedEndOffset();

    /**
     * The largest epoch up to {@code epoch}, and its end offset. Without such an epoch, the log start offset and the
     * epoch of the {@linkplain #earliestSnapshotId earliest snapshot}, or 0.
     */
    OffsetAndEpoch endOffsetForEpoch(int epoch);

    /** The latest complete snapshot, or {@link SnapshotId#NONE}. */
    SnapshotId latestSnapshotId();

    /**
     * The earliest snapshot that covers all records before the log start offset; {@link SnapshotId#NONE} if the log
     * starts at 0. The log may be missing the end offsets of epochs before this snapshot's epoch.
     *
     * <p>The snapshot usually ends at the log start offset. It ends later if the node crashed after retention deleted
     * a snapshot, but before the new log start offset was durable.
     */
    SnapshotId earliestSnapshotId();

    /** The size of a complete snapshot; -1 if it does not exist. */
    long snapshotSizeBytes(SnapshotId id);
}
