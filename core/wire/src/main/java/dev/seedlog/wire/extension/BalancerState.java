package dev.seedlog.wire.extension;

/** The states of the replica balancer. {@link BalancerStatusField} encodes them by name. */
public enum BalancerState {
    /** It has no work. */
    IDLE,
    /** It collects sizes or plans, or is about to. */
    PLANNING,
    /** At least one reassignment is making progress. */
    MOVING,
    /** It has work, and all of that waits for something that the status names. */
    STALLED
}
