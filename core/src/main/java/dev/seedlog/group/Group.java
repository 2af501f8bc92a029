package dev.seedlog.group;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The view of a group, regardless of its type, that is needed for offset management, expiration, deletion, listing and
 * memory accounting.
 */
public interface Group {

    String id();

    /** The {@link Groups#typeName() name of its type}. */
    String typeName();

    /** The name of its state in responses, such as "Stable". */
    String stateName();

    /** An estimate of the heap that it takes, without its offsets. */
    long sizeBytes();

    /** Whether it has no members. It may have committed offsets. */
    boolean isEmpty();

    /** Whether a member id was assigned to a client that has not joined with it yet. */
    boolean hasPendingMembers();

    /** The protocol type, such as "consumer"; null if the group never had a member. */
    @Nullable String protocolType();

    /** The time of the last state change, on the wall clock. */
    long stateSinceMs();

    /** Whether its members are consumers, which subscribe to topics. */
    boolean isConsumerGroup();

    /** Whether the group is stable and the subscriptions of all members are known. */
    boolean hasKnownSubscriptions();

    /** Tells to which topics a member may subscribe at present. The subscriptions are read once. */
    Predicate<String> subscription();

    /** Whether it can have committed offsets. If not, it never expires, and no other type takes over its id. */
    default boolean commitsOffsets() {
        return true;
    }

    /** Whether its {@link #tombstones} would leave nothing of it behind. */
    default boolean canBeDeleted() {
        return isEmpty();
    }

    /** The error for a request about the offsets of a group that {@linkplain #commitsOffsets has none}. */
    static RejectedException withoutOffsets(String groupId) {
        return new RejectedException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
    }

    /** The records that delete the group, but not its offsets. */
    List<GroupRecord> tombstones();
}
