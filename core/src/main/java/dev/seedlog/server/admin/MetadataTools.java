package dev.seedlog.server.admin;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.metadata.MetadataView;

/**
 * The objects that the handlers of the metadata APIs share, on the first shard of a broker.
 *
 * @param node the configuration of this node
 * @param cluster the cluster in responses
 * @param metadata the committed metadata
 * @param autoCreation creates topics on first use
 * @param groups finds the partition of a group
 * @param transactions finds the partition of a transactional id
 */
public record MetadataTools(NodeConfig node, ClusterIdentity cluster, MetadataView metadata,
                            TopicAutoCreation autoCreation, CoordinatorRuntime<?, ?> groups,
                            CoordinatorRuntime<?, ?> transactions) {
}
