package dev.seedlog.wire.extension;

/** The actions that can be requested from the replica balancer. {@link BalancerRequestField} encodes them by name. */
public enum BalancerAction {
    /** Evens out all brokers. */
    BALANCE,
    /** Ends a balance, and all changes of topics and partitions. Decommissions continue. */
    CANCEL,
    /**
     * Reassigns all replicas away from {@code brokerId} and unregisters the broker. With {@code isForced}, starts even
     * if some partitions cannot be reassigned yet or would lose a rack. With {@code keepsVoter}, the node stays in the
     * quorum.
     */
    DECOMMISSION,
    /** Lets {@code brokerId} keep the replicas that it still has. */
    CANCEL_DECOMMISSION,
    /** Transfers partition leadership from {@code brokerId} to other brokers. */
    BEGIN_MAINTENANCE,
    END_MAINTENANCE,
    /** Gives each partition of {@code topic} the {@code replicationFactor}. */
    CHANGE_REPLICATION_FACTOR,
    /** Reassigns {@code partition} of {@code topic} to {@code replicas}. */
    MOVE_PARTITION
}
