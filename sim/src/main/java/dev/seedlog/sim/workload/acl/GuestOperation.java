package dev.seedlog.sim.workload.acl;

import dev.seedlog.metadata.AclBinding;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import java.util.List;

/** An operation that the guest tries with and without permission. */
public enum GuestOperation {
    /** Appends a record. */
    PRODUCE(WorkloadAcls.guest(AclOperation.WRITE, ResourceType.TOPIC)),
    /** Reads records. */
    FETCH(WorkloadAcls.guest(AclOperation.READ, ResourceType.TOPIC)),
    /** Commits an offset of a group. */
    COMMIT(WorkloadAcls.guest(AclOperation.READ, ResourceType.TOPIC),
            WorkloadAcls.guest(AclOperation.READ, ResourceType.GROUP)),
    /** Changes a configuration of the topic. */
    CONFIGURE(WorkloadAcls.guest(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC));

    private final List<AclBinding> needed;

    GuestOperation(AclBinding... needed) {
        this.needed = List.of(needed);
    }

    /** The ACLs that allow the operation together. */
    public List<AclBinding> needed() {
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
