package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Rejects a broker configuration that was written for ZooKeeper mode. Such a configuration names no KRaft quorum, so
 * each broker would bootstrap a separate cluster, and client records would be split across those clusters.
 */
public final class ZooKeeperSettings {

    private static final String CONNECT = "zookeeper.connect";
    private static final List<String> VARIABLES = List.of("KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT");

    private ZooKeeperSettings() {
    }

    /**
     * Checks the settings of the user. As in Kafka 4, a node that names its KRaft quorum may still name ZooKeeper.
     *
     * @param given the entries of all sources without defaults, in ascending precedence
     * @throws ConfigException with the settings for KRaft, if only ZooKeeper is named
     */
    public static void check(List<ConfigEntry> given, Map<String, String> environment) {
        Map<String, ConfigEntry> entries = new TreeMap<>();
        given.forEach(entry -> entries.put(entry.name(), entry));
        entries.values().removeIf(entry -> entry.value().isBlank());
        if (entries.containsKey(BrokerConfigKeys.CONTROLLER_QUORUM_VOTERS.name())
                || entries.containsKey(BrokerConfigKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS.name())) {
            return;
        }
        for (String variable : VARIABLES) {
            if (!environment.getOrDefault(variable, "").isBlank()) {
                throw rejection(variable, StandaloneDefaults.CLUSTER_VARIABLES);
            }
        }
        ConfigEntry connect = entries.get(CONNECT);
        if (connect != null) {
            throw rejection(CONNECT + " (" + connect.source() + ")",
                    "node.id, process.roles, listeners, controller.listener.names and controller.quorum.voters");
        }
    }

    private static ConfigException rejection(String setting, String instead) {
        return new ConfigException(setting + " configures a broker for ZooKeeper, but Seedlog only supports KRaft. Each"
                + " broker would become a cluster of its own. Remove it, and set on each node: " + instead
                + ". For existing data, see specs/guides/migrate.md, \"Migrate from ZooKeeper\"");
    }
}
