package dev.seedlog.request.grant;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.RequestContext;

/** Decides which operations a client may perform on a resource. */
@FunctionalInterface
public interface Authorizer {

    /** The set of all operations. */
    int ALL_OPERATIONS = 0xFFF8;

    /** Allows everything: no authorizer is configured. */
    Authorizer NONE = (client, type, name) -> ALL_OPERATIONS;

    /** The operations that a client may perform on a resource: a set of {@link AclOperation#bit}. */
    int operationsOn(ClientInfo client, ResourceType type, String name);

    /** Whether a client may perform an operation on a resource. */
    default boolean isAllowed(ClientInfo client, AclOperation operation, ResourceType type, String name) {
        return (operationsOn(client, type, name) & operation.bit()) != 0;
    }

    /** Whether a client may perform an operation on at least one resource of a type, which need not exist. */
    default boolean isAllowedOnAny(ClientInfo client, AclOperation operation, ResourceType type) {
        return true;
    }

    /** Whether a client may alter the cluster or its configuration. */
    default boolean isAdministrator(ClientInfo client) {
        return isAllowed(client, AclOperation.ALTER, ResourceType.CLUSTER, AclResource.CLUSTER_NAME)
                || isAllowed(client, AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, AclResource.CLUSTER_NAME);
    }

    /** Records that a request was denied. */
    default void denied(RequestContext context, AclOperation operation, ResourceType type, String name) {
        // Without a log of denials.
    }

    /** Whether {@link #granted} logs anything. */
    default boolean logsGrants() {
        return false;
    }

    /** Records that a request was allowed. Allocates nothing unless grants are logged. */
    default void granted(RequestContext context, AclOperation operation, ResourceType type, String name) {
        // Without an authorizer, there are no grants to log.
    }
}
