package dev.seedlog.server.service;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import java.util.Map;

/**
 * The settings of a topic that a broker creates on first use.
 *
 * @param partitions the number of partitions
 * @param replicas the replication factor
 * @param replicasKey the key of the replication factor in this node's configuration
 * @param configs the configurations
 */
public record NewTopicSettings(int partitions, short replicas, ConfigKey replicasKey, Map<String, String> configs) {

    /** Reads the number of partitions and the replication factor from a node's configuration. */
    public static NewTopicSettings of(Config node, ConfigKey partitions, ConfigKey replicas,
            Map<String, String> configs) {
        return new NewTopicSettings(node.getInt(partitions), (short) node.getInt(replicas), replicas, configs);
    }
}
