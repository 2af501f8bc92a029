package dev.seedlog.server.service;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Authorization checks shared by several APIs, including the filtering of authorized operations in responses. */
public final class Checks {

    /** The client has not requested the authorized operations. */
    private static final int NOT_ASKED = Integer.MIN_VALUE;

    private Checks() {
    }

    /** The error for an operation on a topic. A null name is that of an unknown topic id, which the handler reports. */
    public static ErrorCode topic(ClientAccess access, AclOperation operation, @Nullable String name) {
        return name == null ? ErrorCode.NONE : resource(access, operation, ResourceType.TOPIC, name);
    }

    /** The error for an operation on a resource. */
    public static ErrorCode resource(ClientAccess access, AclOperation operation, ResourceType type, String name) {
        return access.allows(operation, type, name) ? ErrorCode.NONE : type.denied();
    }

    /** The error for an operation on a configuration. Those of brokers and client metrics belong to the cluster. */
    public static ErrorCode config(ClientAccess access, AclOperation operation, byte type, String name) {
        return switch (type) {
            case ConfigResource.TOPIC -> topic(access, operation, name);
            case ConfigResource.GROUP -> resource(access, operation, ResourceType.GROUP, name);
            case ConfigResource.BROKER, ConfigResource.BROKER_LOGGER, ConfigResource.CLIENT_METRICS ->
                    resource(access, operation, ResourceType.CLUSTER, Permission.CLUSTER_NAME);
            default -> ErrorCode.NONE;
        };
    }

    /**
     * The authorized operations in a response.
     *
     * @param all the operations that the resource has; {@link #NOT_ASKED} is kept
     */
    public static int operations(ClientAccess access, int all, ResourceType type, String name) {
        return all == NOT_ASKED ? all : all & access.operationsOn(type, name);
    }

    /** The authorized operations on the cluster: none without DESCRIBE. */
    public static int clusterOperations(ClientAccess access, int all) {
        return all == NOT_ASKED || access.hasOnCluster(AclOperation.DESCRIBE)
                ? operations(access, all, ResourceType.CLUSTER, Permission.CLUSTER_NAME) : 0;
    }
}
