package dev.seedlog.request.grant;

import dev.seedlog.env.Clock;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.ClientInfo;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes operations on a shard and issues {@link Grant}s as proof. A client gets a grant if the authorizer allows
 * the operation and the delegation token that the client authenticated with, if any, is still valid. The methods return
 * null when access is denied.
 */
public final class Grants {

    private final Authorizer authorizer;
    private final MetadataView metadata;
    private final Clock clock;

    /** Decides by the ACLs and tokens in the shard's metadata. */
    public Grants(Authorizer authorizer, MetadataView metadata, Clock clock) {
        this.authorizer = authorizer;
        this.metadata = metadata;
        this.clock = clock;
    }

    /** A grant for an operation on a resource. */
    public @Nullable Grant on(ClientInfo client, AclOperation operation, ResourceType type, String name) {
        return hasValidToken(client) && authorizer.isAllowed(client, operation, type, name)
                ? new Grant(client, operation, type, name, acls()) : null;
    }

    /** A grant for an operation on the cluster. Nodes have CLUSTER_ACTION. */
    public @Nullable Grant onCluster(ClientInfo client, AclOperation operation) {
        return on(client, operation, ResourceType.CLUSTER, AclResource.CLUSTER_NAME);
    }

    /** The grant of a node, or else one for an operation on a resource. */
    public @Nullable Grant asNodeOr(ClientInfo client, AclOperation operation, ResourceType type, String name) {
        Grant ofNode = onCluster(client, AclOperation.CLUSTER_ACTION);
        return ofNode == null ? on(client, operation, type, name) : ofNode;
    }

    /** The same grant if the ACLs have not changed, a new one if they still allow it, or null if it was revoked. */
    public @Nullable Grant renew(Grant grant) {
        return grant.acls() == acls() && hasValidToken(grant.client()) ? grant
                : on(grant.client(), grant.operation(), grant.resourceType(), grant.resourceName());
    }

    /** The current ACLs. The object is replaced when they change. */
    public AclsImage acls() {
        return metadata.image().security().acls();
    }

    private boolean hasValidToken(ClientInfo client) {
        return client.tokenId() == null
                || metadata.image().security().validToken(client.tokenId(), clock.epochMillis()) != null;
    }
}
