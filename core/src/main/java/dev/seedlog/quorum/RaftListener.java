package dev.seedlog.quorum;

import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.raft.RaftRole;
import dev.seedlog.raft.SnapshotId;
import java.util.List;

/** Callbacks of a replica, called between the steps of the kernel. */
public interface RaftListener {

    /** A snapshot replaces everything read from the log so far. {@link #onCommitted} follows with later records. */
    void onLoadSnapshot(SnapshotId id);

    /**
     * Checks a snapshot from the leader before it replaces the log, and throws if it is of another history. This alone
     * is called during a step.
     */
    void checkSnapshot(SnapshotId id, List<MetadataRecord> records);

    /** The high watermark has advanced. */
    void onCommitted(long highWatermark);

    /**
     * The role, the epoch or the leader has changed.
     *
     * @param leaderId the leader, or -1
     */
    void onRole(RaftRole role, int epoch, int leaderId);

    /** The node cannot continue: its metadata directory failed or contains invalid data. The last callback. */
    void onFatal(String why);
}
