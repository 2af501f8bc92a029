package dev.seedlog.replica;

/**
 * The steps of moving a replica to another log directory, in order. REPLACING returns to ASSIGNING if the replica's
 * directory changes in the metadata again.
 */
public enum DirectoryMoveState {
    /** Waits for a running compaction to end, then checkpoints the log's compacted offset in the target directory. */
    PREPARING,
    /** Copies batches until the copy has caught up with the log. */
    COPYING,
    /** Reports the target directory to the controller, and waits for it to appear in the metadata. */
    ASSIGNING,
    /** Replaces the log with the copy, at the end of an event loop iteration in which the copy has all records. */
    REPLACING,
    /** The log is now in the target directory. The old files are deleted once the rename is durable. */
    DELETING,
    /** The move is complete, cancelled or abandoned. */
    DONE
}
