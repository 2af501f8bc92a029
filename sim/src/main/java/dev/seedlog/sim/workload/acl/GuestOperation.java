package dev.seedlog.sim.workload.acl;

import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.wire.Api;
import java.util.List;

/** An operation that the ACL test user (the guest) attempts both with and without permission. */
public enum GuestOperation {
    /** Appends a record. */
    PRODUCE(Api.PRODUCE, WorkloadAcls.guest(AclOperation.WRITE, ResourceType.TOPIC)),
    /** Reads records. */
    FETCH(Api.FETCH, WorkloadAcls.guest(AclOperation.READ, ResourceType.TOPIC)),
    /** Commits an offset of a group. */
    COMMIT(Api.OFFSET_COMMIT, WorkloadAcls.guest(AclOperation.READ, ResourceType.TOPIC),
            WorkloadAcls.guest(AclOperation.READ, ResourceType.GROUP)),
    /** Changes a configuration of the topic. */
    CONFIGURE(Api.INCREMENTAL_ALTER_CONFIGS, WorkloadAcls.guest(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC));

    private final Api api;
    private final List<AclBinding> needed;

    GuestOperation(Api api, AclBinding... needed) {
        this.api = api;
        this.needed = List.of(needed);
    }

    public Api api() {
        return api;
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
