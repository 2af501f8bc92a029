package dev.seedlog.replica;

/** The progress of this process's report that a replica has lost records ({@link IncompleteReplicas}). */
enum LossReport {
    /** This process has found no loss. */
    NONE,
    /** The replica's directory is gone, and its new log has had nothing from a leader yet. That one may be gone too. */
    DEFERRED,
    /** The replica is reported as incomplete, and the metadata does not show that yet. */
    SENT,
    /** The metadata has shown it. */
    RECORDED
}
