package dev.seedlog.machine;

import dev.seedlog.metadata.MetadataImage;
import java.util.SortedSet;

/** A replicated state machine backed by an internal topic. Each partition of the topic has its own instance. */
public interface CoordinatorStateMachine<T> extends ReplicatedStateMachine<T> {

    /**
     * Deletes the state of deleted topics. Called after topics were deleted, and once after loading. If its append
     * fails, it is called again.
     *
     * @param deleted the names of the deleted topics, as far as known; new topics may have the same names
     * @param image the latest metadata
     */
    Decision<T, Void> topicsDeleted(SortedSet<String> deleted, MetadataImage image, DecisionPoint at);

    /** Follows the log: a marker ends a producer's transaction. Its records count from now on, or never. */
    default void transactionEnded(long producerId, boolean isCommitted) {
    }
}
