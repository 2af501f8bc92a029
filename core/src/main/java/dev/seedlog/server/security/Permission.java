package dev.seedlog.server.security;

import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.AclResource;
import dev.seedlog.metadata.ResourceType;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A permission that the client of a request needs.
 *
 * @param resourceName returns the name of the resource, or null if the request does not need this permission; null
 *     itself if the request can have several resources, which are checked one by one
 * @param nodesExempt whether the nodes of the cluster do not need it: clients with CLUSTER_ACTION
 * @param <Q> the request's type
 */
public record Permission<Q>(AclOperation operation, ResourceType resourceType,
        @Nullable Function<Q, @Nullable String> resourceName,
        boolean nodesExempt) {

    /** The name of the resource with type {@link ResourceType#CLUSTER}. */
    public static final String CLUSTER_NAME = AclResource.CLUSTER_NAME;

    /** Whether a missing permission rejects the whole request. */
    public boolean isOfWholeRequest() {
        return resourceName != null;
    }

    /** Whether the client has the permission on a resource. A denial is logged. */
    public boolean isGranted(ClientAccess access, String name) {
        return nodesExempt && access.isNode() || access.allows(operation, resourceType, name);
    }
}
