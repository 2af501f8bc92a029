package dev.seedlog.server.service;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.TopicConfigKeys;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a topic that a broker creates on first use.
 *
 * @param partitions the number of partitions, or -1 for the controller's default
 * @param replicas the replication factor, or -1 for the controller's default
 * @param replicasKey the node configuration key that sets the replication factor
 * @param configs the topic configuration
 */
public record NewTopicSettings(int partitions, short replicas, ConfigKey replicasKey, Map<String, String> configs) {

    private static final short OF_CONTROLLER = -1;

    /** The settings of clients' topics. The controller chooses each one that this broker does not set. */
    public static NewTopicSettings ofClientTopics(Config node) {
        ConfigKey partitions = BrokerConfigKeys.NUM_PARTITIONS;
        ConfigKey replicas = BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR;
        return new NewTopicSettings(node.isSet(partitions) ? node.getInt(partitions) : OF_CONTROLLER,
                node.isSet(replicas) ? (short) node.getInt(replicas) : OF_CONTROLLER, replicas, Collections.emptyMap());
    }

    /** Reads the number of partitions and the replication factor from a node's configuration. */
    public static NewTopicSettings of(Config node, ConfigKey partitions, ConfigKey replicas,
            Map<String, String> configs) {
        return new NewTopicSettings(node.getInt(partitions), (short) node.getInt(replicas), replicas, configs);
    }

    /**
     * These settings with an internal topic's {@code min.insync.replicas}. If the controller chooses the replication
     * factor and the node does not set {@code key}, the topic gets no value: the default assumes three replicas.
     */
    public NewTopicSettings withMinIsr(Config node, ConfigKey key, int value) {
        if (replicas == OF_CONTROLLER && !node.isSet(key)) {
            return this;
        }
        Map<String, String> all = new TreeMap<>(configs);
        all.put(TopicConfigKeys.MIN_INSYNC_REPLICAS.name(), String.valueOf(value));
        return new NewTopicSettings(partitions, replicas, replicasKey, all);
    }

    /** The setting that decides the replication factor, for the log. */
    public String describeReplicas() {
        return replicas == OF_CONTROLLER ? "the controller's " + BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR
                : replicasKey + "=" + replicas;
    }
}
