package dev.seedlog.sim.plan;

/**
 * A short interval in which a node has made a state change, such as a vote or a coordinator record, that is not yet
 * durable or committed. A fault that targets a window hits the next node to enter the window, for example
 * {@code kill the next node that appends a voter set at 12 s for 3 s}.
 */
public enum Window implements Target {
    /** A partition leader waits for the commit of a batch in a client's topic. */
    BATCH_APPEND("appends a batch as leader", 1),
    /** A group coordinator waits for the commit of a record. */
    GROUP_APPEND("appends a group record", 1),
    /** A transaction coordinator waits for the commit of a record. */
    TRANSACTION_APPEND("appends a transaction record", 3),
    /** A share coordinator waits for the commit of a record. */
    SHARE_APPEND("appends a share record", 1),
    /** The active controller waits for the commit of a record. */
    METADATA_APPEND("appends a metadata record", 1),
    /** The leader of the quorum uses a voter set that is not committed. */
    VOTERS_APPEND("appends a voter set", 1),
    /** A checkpoint of offsets or leader epochs is written or renamed. */
    CHECKPOINT("replaces a checkpoint", 2),
    /** The epoch and the vote are written or renamed. */
    QUORUM_STATE("replaces its quorum-state", 4),
    /** A node's own or a fetched snapshot is written or renamed. */
    SNAPSHOT("writes a metadata snapshot", 2),
    /** A compacted segment is written, or gets one of its names. */
    COMPACTION("swaps a compacted segment", 5),
    /** A log directory move has created the destination log. */
    MOVE_PREPARING("begins a move", 1),
    /** The destination log is still missing records. */
    MOVE_COPYING("copies a moving log", 1),
    /** The copy is complete, but the metadata names the former directory. */
    MOVE_ASSIGNING("assigns a moving log", 1),
    /** The metadata names the new directory, but the log is in the former one. */
    MOVE_REPLACING("replaces a moving log", 1),
    /** The copy has replaced the log, but its name is not durable. */
    MOVE_RENAMED("renames a moved log", 1),
    /** The deletion of the former log is not durable. */
    MOVE_DELETED("deletes a moved log", 1);

    private final String action;
    private final int turns;

    Window(String action, int turns) {
        this.action = action;
        this.turns = turns;
    }

    /**
     * The number of event loop iterations among which a fault chooses. For example, writing a file and renaming it may
     * take separate iterations.
     */
    public int turns() {
        return turns;
    }

    /** Whether the window ends with a commit, which needs the other replicas. */
    public boolean endsWithCommit() {
        return this == BATCH_APPEND || this == GROUP_APPEND || this == TRANSACTION_APPEND || this == SHARE_APPEND
                || isOfMetadataLog();
    }

    /** Whether the window begins with an append to the metadata log. */
    public boolean isOfMetadataLog() {
        return this == METADATA_APPEND || this == VOTERS_APPEND;
    }

    /** The words for what the node does: {@code appends a voter set}. */
    public String action() {
        return action;
    }

    @Override
    public String toString() {
        return "the next node that " + action;
    }
}
