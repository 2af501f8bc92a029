package dev.seedlog.controller.node;

/**
 * The state of a broker at the controller.
 *
 * <p>Legal transitions: FENCED to UNFENCED when the broker has read its own registration and asks for it; UNFENCED to
 * FENCED when it asks for it or its session expires; UNFENCED to CONTROLLED_SHUTDOWN when it wants to stop but is a
 * leader; each to SHUTDOWN_NOW when it wants to stop and is no leader. A new registration starts with FENCED.
 */
public enum BrokerState {
    /**
     * The broker is no leader. It stays in an ISR only as the last member, or until its session expires if it lost no
     * data.
     */
    FENCED,
    /** The broker serves clients. */
    UNFENCED,
    /** The broker serves clients until other brokers have taken over its leaderships. */
    CONTROLLED_SHUTDOWN,
    /** The broker may stop. */
    SHUTDOWN_NOW;

    /** Whether {@code next} may follow this state. */
    boolean canBecome(BrokerState next) {
        return switch (this) {
            case FENCED -> next != CONTROLLED_SHUTDOWN;
            case UNFENCED -> true;
            case CONTROLLED_SHUTDOWN -> next != UNFENCED;
            case SHUTDOWN_NOW -> next == FENCED || next == SHUTDOWN_NOW;
        };
    }
}
