package dev.seedlog.sim.workload.acl;

import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.wire.message.CreateAclsRequest.AclCreation;
import java.util.List;

/** An operation that the guest tries with and without permission. */
public enum GuestOperation {
    /** Appends a record. */
    PRODUCE(AclCalls.guest(AclOperation.WRITE, ResourceType.TOPIC)),
    /** Reads records. */
    FETCH(AclCalls.guest(AclOperation.READ, ResourceType.TOPIC)),
    /** Commits an offset of a group. */
    COMMIT(AclCalls.guest(AclOperation.READ, ResourceType.TOPIC),
            AclCalls.guest(AclOperation.READ, ResourceType.GROUP)),
    /** Changes a configuration of the topic. */
    CONFIGURE(AclCalls.guest(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC));

    private final List<AclCreation> needed;

    GuestOperation(AclCreation... needed) {
        this.needed = List.of(needed);
    }

    /** The ACLs that allow the operation together. */
    public List<AclCreation> needed() {
        return needed;
    }

    /**
     * Whether the controller checks the permission, too. It may know newer ACLs than the broker, so permissions for
     * these operations are never revoked.
     */
    public boolean isForwarded() {
        return this == CONFIGURE;
    }
}
