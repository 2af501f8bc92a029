package dev.seedlog.base.config.node;

/** The roles that a node can have in {@code process.roles} (KIP-500). */
public enum ProcessRole {
    /** Serves partitions, groups and transactions. */
    BROKER,
    /** Votes in the metadata quorum, and can be the active controller. */
    CONTROLLER
}
