package dev.seedlog.server.service;

import dev.seedlog.metadata.MetadataImage;

/**
 * The cluster id and node id that this node reports in responses.
 *
 * @param clusterId the cluster id
 * @param nodeId this node
 */
public record ClusterIdentity(String clusterId, int nodeId) {

    private static final int NONE = -1;

    /**
     * The controller id in Metadata responses. Clients cannot connect to controllers, and each broker forwards their
     * requests, so this is any active broker, preferably this one.
     */
    public int controllerFor(MetadataImage image) {
        if (image.cluster().isActive(nodeId)) {
            return nodeId;
        }
        for (int broker : image.cluster().brokers().keySet()) {
            if (image.cluster().isActive(broker)) {
                return broker;
            }
        }
        return NONE;
    }
}
