package dev.seedlog.quorum.raft;

/**
 * Thrown when the quorum leader's metadata history conflicts with records that this node knows to be committed.
 * Following that leader would overwrite the records, so the node stops before modifying any files.
 */
public final class ConflictingHistoryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * @param leader the controller with the conflicting history
     * @param evidence the difference between the histories
     */
    public ConflictingHistoryException(String leader, String evidence) {
        super(leader + " has a conflicting metadata history with the same cluster id: " + evidence + ". Controllers"
                + " were probably reformatted or restored from old copies. This node has kept its files, which may be"
                + " the only copy. Stop all nodes, and compare their copies with 'seedlog recover'"
                + " (specs/guides/repair.md, \"Recover a lost quorum\")");
    }
}
