package dev.seedlog.group;

import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetFetchRequest;

/**
 * Implements one group type within a coordinator. This interface has the operations that every type supports;
 * implementations add methods for their protocol-specific APIs.
 */
public interface Groups {

    /** The name of the type in ListGroups, such as "classic". */
    String typeName();

    /** Creates a group without members, and does not store it. */
    Group newGroup(String groupId, long nowMs);

    /** Applies one of the type's own records. */
    void apply(GroupRecord record);

    /** Starts the timers of one of its groups, because this node has become the coordinator. */
    void activate(String groupId, DecisionBuilder<GroupRecord> decision);

    /** Deletes what a group keeps for topics that are not in the image, other than offsets. */
    default void topicsDeleted(String groupId, MetadataImage image, DecisionBuilder<GroupRecord> decision) {
        // Assignments follow at the next heartbeat.
    }

    /**
     * Validates the member of an OffsetCommit request, which may renew its session.
     *
     * @throws RejectedException if it may not commit
     */
    void requireCommitPermission(OffsetCommitRequest request, short version, DecisionBuilder<GroupRecord> decision);

    /**
     * Validates the member of a TxnOffsetCommit request.
     *
     * @throws RejectedException if it may not commit
     */
    void requireTransactionalCommitPermission(OffsetCommitRequest request);

    /**
     * Validates the member of an OffsetFetch request.
     *
     * @throws RejectedException if it may not fetch
     */
    default void requireFetchPermission(OffsetFetchRequest.OffsetFetchRequestGroup request) {
        // Only groups with member epochs check the member.
    }
}
