package dev.seedlog.coordinator;

/** The states of loading a partition. */
enum LoadState {

    /** The log is being read, a bounded part per turn. */
    READING,
    /** The log was read completely. */
    LOADED,
    /** The log is corrupt or unreadable. The coordinator is unavailable until it is loaded again. */
    FAILED;

    boolean canBecome(LoadState next) {
        return this == READING && next != READING;
    }
}
