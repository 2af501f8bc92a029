package dev.seedlog.wire.extension;

/** The actions of a {@link BalancerRequestField}, which has their names. */
public enum BalancerAction {
    /** Evens out all brokers. */
    BALANCE,
    /** Ends a balance, and all changes of topics and partitions. Decommissions continue. */
    CANCEL,
    /**
     * Moves all replicas off {@code brokerId}, and unregisters it. {@code isForced} accepts obstacles. With {@code
     * keepsVoter} its node stays in the quorum.
     */
    DECOMMISSION,
    /** Lets {@code brokerId} keep the replicas that it still has. */
    CANCEL_DECOMMISSION,
    /** Moves the leaderships of {@code brokerId} to other brokers. */
    BEGIN_MAINTENANCE,
    END_MAINTENANCE,
    /** Gives each partition of {@code topic} the {@code replicationFactor}. */
    CHANGE_REPLICATION_FACTOR,
    /** Moves {@code partition} of {@code topic} to {@code replicas}. */
    MOVE_PARTITION
}
