package dev.seedlog.machine;

import dev.seedlog.metadata.MetadataView;
import java.util.SortedSet;

/** A replicated state machine backed by an internal topic. Each partition of the topic has its own instance. */
public interface CoordinatorStateMachine<T> extends ReplicatedStateMachine<T> {

    /**
     * Starts the timer that deletes the state of deleted topics. Called while the state machine is active: once after
     * loading, and after topics were deleted. That state must not be served from now on.
     *
     * @param deleted the names of the deleted topics, as far as known; new topics may have the same names
     */
    default void topicsDeleted(SortedSet<String> deleted, MetadataView metadata, long nowNanos) {
    }

    /** Follows the log: a marker ends a producer's transaction. Its records count from now on, or never. */
    default void transactionEnded(long producerId, boolean isCommitted) {
    }
}
