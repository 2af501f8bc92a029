package dev.seedlog.controller.node;

/**
 * The controller's view of a broker's lifecycle. A new registration starts in FENCED. The transitions are:
 *
 * <ul>
 *   <li>FENCED to UNFENCED, when the broker has read its own registration and asks to be unfenced;
 *   <li>UNFENCED to FENCED, when the broker asks to be fenced or its session expires;
 *   <li>UNFENCED to CONTROLLED_SHUTDOWN, when the broker wants to stop but still leads partitions;
 *   <li>CONTROLLED_SHUTDOWN to FENCED, when the session expires;
 *   <li>any state to SHUTDOWN_NOW, when the broker wants to stop and leads no partitions.
 * </ul>
 */
public enum BrokerState {
    /**
     * The broker leads no partitions. It stays in an ISR only as the last member, or until its session expires if it
     * lost no data.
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
