package dev.seedlog.node;

/**
 * The states of a node between its start and its end, in order. STOPPING may follow any other. JOINING is skipped if
 * the cluster id is known, and a controller without the broker role serves as soon as the metadata is loaded.
 */
enum BootState {

    /** Nothing yet. */
    NEW,
    /** No log directory has a cluster id, so the node asks the controllers for it. */
    JOINING,
    /** Locks and validates the log directories. */
    OPENING_DIRECTORIES,
    /** Opens the metadata log and applies its committed records. */
    LOADING_METADATA,
    /** Recovers the logs of partitions. */
    RECOVERING_LOGS,
    /** Opens the listeners and registers with the controller. */
    REGISTERING,
    /** Applies the metadata since the registration, and asks to be unfenced. */
    UNFENCING,
    /** Serves clients; a controller without the broker role serves the quorum and brokers. */
    SERVING,
    /** Moves its leaderships to other nodes, and flushes its logs. */
    STOPPING,
    /** Everything is closed. */
    STOPPED;

    boolean canBecome(BootState next) {
        return next.ordinal() == ordinal() + 1 || next == STOPPING && ordinal() < STOPPING.ordinal()
                || this == NEW && next == OPENING_DIRECTORIES || this == LOADING_METADATA && next == SERVING;
    }
}
