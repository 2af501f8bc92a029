package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.BROKER_ID;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_QUORUM_VOTERS;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.NODE_ID;
import static dev.seedlog.base.config.BrokerConfigKeys.PROCESS_ROLES;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.EnvironmentEntries;
import dev.seedlog.base.config.node.StandaloneDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prevents single-node defaults from being applied to a member of a multi-node cluster. With those defaults, each
 * container would bootstrap its own cluster, or all containers would have the same node id.
 */
final class ClusterVariables {

    private static final List<ConfigKey> REPLICA_COUNTS = List.of(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR,
            BrokerConfigKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR, BrokerConfigKeys.TRANSACTION_STATE_LOG_MIN_ISR,
            BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR, BrokerConfigKeys.MIN_INSYNC_REPLICAS);

    private final Container container;
    private final ImageSettings settings;

    ClusterVariables(Container container, ImageSettings settings) {
        this.container = container;
        this.settings = settings;
    }

    /** Whether the node has a single role, or names several controllers. */
    static boolean hasOtherNodes(ImageSettings settings) {
        return settings.list(PROCESS_ROLES).size() == 1 || settings.list(CONTROLLER_QUORUM_VOTERS).size() > 1
                || settings.list(CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).size() > 1;
    }

    /**
     * Checks the settings before defaults are added.
     *
     * @throws ConfigException if one implies other nodes, and another that such a node needs is missing
     */
    void check() {
        if (!settings.isSet(CONTROLLER_QUORUM_VOTERS) && !settings.isSet(CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)) {
            signOfCluster().ifPresent(sign -> {
                throw rejection(sign + " implies other nodes, but no variable configures the quorum, so this node would"
                        + " bootstrap a separate cluster. For a single node, remove it");
            });
        } else if (hasOtherNodes(settings)) {
            List<ConfigKey> needed = new ArrayList<>(
                    List.of(settings.isSet(BROKER_ID) ? BROKER_ID : NODE_ID, PROCESS_ROLES));
            if (!settings.list(PROCESS_ROLES).equals(List.of("broker"))) {
                needed.add(LISTENERS);
            }
            needed.removeIf(settings::isSet);
            if (!needed.isEmpty()) {
                throw rejection("Missing required configuration " + needed + ": the defaults only suit a single node");
            }
        }
    }

    private Optional<String> signOfCluster() {
        Stream<ConfigKey> ids = settings.isSet(PROCESS_ROLES) ? Stream.of() : Stream.of(NODE_ID, BROKER_ID);
        Stream<ConfigKey> keys = Stream.concat(Stream.concat(REPLICA_COUNTS.stream(), ids).filter(this::isAboveOne),
                Stream.of(PROCESS_ROLES).filter(key -> hasOtherNodes(settings)));
        Stream<String> misspelled = EnvironmentEntries.of(container.environment()).ignored().stream()
                .filter(name -> name.matches(".*(QUORUM|VOTERS).*")
                        && container.variable(name).filter(value -> value.matches("(?s).*[@,].*")).isPresent())
                .map(EnvironmentEntries::withHint);
        return Stream.concat(misspelled, keys.flatMap(key -> settings.entry(key).stream()).map(this::describe))
                .findFirst();
    }

    private boolean isAboveOne(ConfigKey key) {
        return settings.list(key).stream().anyMatch(value -> value.matches("[2-9]|[1-9][0-9]+"));
    }

    private String describe(ConfigEntry entry) {
        return entry.name() + "=" + entry.value() + " (" + entry.source() + ")";
    }

    private static ConfigException rejection(String problem) {
        return new ConfigException(problem + ". A node of a cluster needs: " + StandaloneDefaults.CLUSTER_VARIABLES);
    }
}
