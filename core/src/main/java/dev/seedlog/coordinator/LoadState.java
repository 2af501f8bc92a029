package dev.seedlog.coordinator;

/** The progress of loading a coordinator's state from its partition. */
enum LoadState {

    /** The log is being read, a bounded amount per event loop iteration. */
    READING,
    /** The log was read completely. */
    LOADED,
    /** The log is corrupt or unreadable. The coordinator is unavailable until it is loaded again. */
    FAILED;

    boolean canBecome(LoadState next) {
        return this == READING && next != READING;
    }
}
