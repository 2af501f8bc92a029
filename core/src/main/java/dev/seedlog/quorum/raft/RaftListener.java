package dev.seedlog.quorum.raft;

import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.raft.RaftRole;
import dev.seedlog.raft.SnapshotId;
import java.util.List;

/**
 * Receives events from the local metadata log replica. Unless noted otherwise, callbacks run only when the Raft state
 * machine is not processing an input.
 */
public interface RaftListener {

    /** A snapshot replaces everything read from the log so far. {@link #onCommitted} follows with later records. */
    void onLoadSnapshot(SnapshotId id);

    /**
     * Checks a snapshot from the leader before it replaces the log, and throws if the snapshot conflicts with the local
     * metadata history. Unlike the other callbacks, this method is called during a kernel step.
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

    /** Called when the node must stop because the metadata directory failed or is invalid. No callbacks follow. */
    void onFatal(String why);
}
