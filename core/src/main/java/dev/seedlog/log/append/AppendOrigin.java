package dev.seedlog.log.append;

/** The source of an appended batch, which determines how it is validated against the producer state. */
public enum AppendOrigin {
    /** A client's produce request: epoch, sequence and duplicates are checked. */
    CLIENT,
    /** A coordinator on this node: the producer epoch is checked. */
    COORDINATOR,
    /**
     * Replication from the leader, or replay during recovery: the batch was already validated, so nothing is checked.
     */
    REPLICATION
}
