package dev.seedlog.machine;

/**
 * The lifecycle of a replicated state machine on this node. A new leader goes through LOADING, CATCHING_UP and ACTIVE,
 * and returns to IDLE when it loses leadership or the log directory fails.
 */
public enum StateMachineStatus {

    /** This node is not the leader. There is no state, and commands are rejected. */
    IDLE,
    /** The log is being read. Commands are rejected. */
    LOADING,
    /** The log is read, but not completely committed. Commands are rejected. */
    CATCHING_UP,
    /** Commands are accepted. */
    ACTIVE;

    /** Whether {@code next} may follow this state. */
    public boolean canBecome(StateMachineStatus next) {
        return switch (next) {
            case IDLE -> this != IDLE;
            case LOADING -> this == IDLE;
            case CATCHING_UP -> this == LOADING;
            case ACTIVE -> this == CATCHING_UP;
        };
    }
}
