package dev.seedlog.replica;

/**
 * The steps of a move between log directories. Each leads to the next one, and REPLACING back to ASSIGNING if the
 * metadata changes again.
 */
public enum MoveState {
    /** A compaction of the log must end. Then its compacted offset is stored in the target directory. */
    PREPARING,
    /** The copy grows until it has all records. */
    COPYING,
    /** The target directory is reported to the controller, and the metadata must name it. */
    ASSIGNING,
    /** The copy replaces the log at the end of a turn in which it has all records. */
    REPLACING,
    /** The log is in the target directory. When its name there is durable, the former files are deleted. */
    DELETING,
    /** The move is complete, cancelled or abandoned. */
    DONE
}
