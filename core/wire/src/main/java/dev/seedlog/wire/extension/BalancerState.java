package dev.seedlog.wire.extension;

/** The states of the balancer. A {@link BalancerStatusField} has their names. */
public enum BalancerState {
    /** It has no work. */
    IDLE,
    /** It collects sizes or plans, or is about to. */
    PLANNING,
    /** At least one move makes progress. */
    MOVING,
    /** It has work, and all of that waits for something that the status names. */
    STALLED
}
