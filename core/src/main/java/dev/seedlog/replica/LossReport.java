package dev.seedlog.replica;

/**
 * A broker's progress in telling the controller that a replica has lost records. This state is kept only in memory. See
 * {@link IncompleteReplicas}.
 */
enum LossReport {
    /** No loss has been detected since the broker started. */
    NONE,
    /**
     * The replica's log directory is missing, and its new log has not received any records yet. The report is deferred
     * because the leader's directory may be missing too.
     */
    DEFERRED,
    /** The replica has been reported as incomplete, but the report is not in the metadata yet. */
    SENT,
    /** The report has appeared in the metadata. */
    RECORDED
}
