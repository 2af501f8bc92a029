package dev.seedlog.base.config.node;

import dev.seedlog.base.config.ConfigEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * The defaults for a node that starts without a configuration file: a combined broker and controller that is reachable
 * only from localhost, with a replication factor of 1 for internal topics. That factor also applies with a file, if no
 * other node can join.
 */
public final class StandaloneDefaults {

    /** An example for error messages: the variables that replace these defaults on the first of three nodes. */
    public static final String CLUSTER_VARIABLES = "KAFKA_NODE_ID=1 (its own id) KAFKA_PROCESS_ROLES=broker,controller"
            + " KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER"
            + " KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093 (all controllers)";

    private static final String SOURCE = "built in, as there is no configuration file";
    private static final String SINGLE_NODE_SOURCE = "built in, as no quorum is configured";
    private static final List<ConfigEntry> OF_NODE = List.of(
            entry("node.id", "1"),
            entry("process.roles", "broker,controller"),
            entry("listeners", "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"),
            entry("controller.listener.names", "CONTROLLER"));
    private static final List<ConfigEntry> OF_SINGLE_NODE = List.of(
            new ConfigEntry("offsets.topic.replication.factor", "1", SINGLE_NODE_SOURCE),
            new ConfigEntry("transaction.state.log.replication.factor", "1", SINGLE_NODE_SOURCE),
            new ConfigEntry("transaction.state.log.min.isr", "1", SINGLE_NODE_SOURCE));

    private StandaloneDefaults() {
    }

    /** The entries. All other sources have precedence. */
    public static List<ConfigEntry> entries() {
        return entriesFor(List.of());
    }

    /**
     * The entries that suit those of other sources.
     *
     * @param others the entries of all other sources
     */
    public static List<ConfigEntry> entriesFor(List<ConfigEntry> others) {
        List<String> names = others.stream().map(ConfigEntry::name).toList();
        List<ConfigEntry> entries = new ArrayList<>(OF_NODE);
        if (names.contains("broker.id")) {
            entries.removeIf(entry -> entry.name().equals("node.id"));
        }
        entries.addAll(replicationFor(others));
        return entries;
    }

    /**
     * The entries that give a single node's internal topics one replica. A node that names its quorum or has a single
     * role gets none, so that Kafka's defaults apply: other brokers may join even a sole voter.
     *
     * @param others the entries of all other sources
     */
    public static List<ConfigEntry> replicationFor(List<ConfigEntry> others) {
        return others.stream().anyMatch(StandaloneDefaults::isOfCluster) ? List.of() : OF_SINGLE_NODE;
    }

    private static boolean isOfCluster(ConfigEntry entry) {
        return switch (entry.name()) {
            case "controller.quorum.voters", "controller.quorum.bootstrap.servers" -> !entry.value().isBlank();
            case "process.roles" -> !(entry.value().contains("broker") && entry.value().contains("controller"));
            default -> false;
        };
    }

    private static ConfigEntry entry(String name, String value) {
        return new ConfigEntry(name, value, SOURCE);
    }
}
