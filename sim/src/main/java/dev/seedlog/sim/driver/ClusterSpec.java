package dev.seedlog.sim.driver;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.node.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The validated configuration of a test cluster, whether real or simulated.
 *
 * @param brokers the number of brokers
 * @param topics the topics to create at startup
 * @param partitions the partition count for these topics, and the default for topics that clients create
 * @param config the user's broker settings, which override the test kit's defaults
 */
public record ClusterSpec(int brokers, List<String> topics, int partitions, Map<String, String> config) {

    /** Shorter than Kafka's defaults, because a test waits for the first election and for each failover. */
    public static final Map<String, String> REAL_TIMEOUTS = Map.of(
            "controller.quorum.election.timeout.ms", "200",
            "controller.quorum.election.backoff.max.ms", "200",
            "broker.heartbeat.interval.ms", "250",
            "broker.session.timeout.ms", "3000");
    /** The count is limited because every broker is a KRaft voter and uses the test JVM's heap. */
    private static final int MAX_BROKERS = 9;

    /** The settings for node identity, listeners and directories, which only the test kit may set. */
    public static final Set<String> RESERVED = Set.of("node.id", "broker.id", "process.roles", "listeners",
            "advertised.listeners", "listener.security.protocol.map", "inter.broker.listener.name",
            "security.inter.broker.protocol", "controller.listener.names", Topology.STATIC_VOTERS,
            Topology.BOOTSTRAP_CONTROLLERS, "log.dir", "log.dirs", "metadata.log.dir");

    /** @throws IllegalArgumentException for a bad count, an unknown setting or an invalid value */
    public ClusterSpec {
        if (brokers < 1 || brokers > MAX_BROKERS) {
            throw new IllegalArgumentException("brokers must be from 1 to " + MAX_BROKERS + ", not " + brokers);
        }
        requirePartitions(partitions);
        topics = topics.stream().distinct().toList();
        config = Collections.unmodifiableMap(new TreeMap<>(config));
        config.forEach(ClusterSpec::validate);
    }

    /**
     * Reads the values of an annotation.
     *
     * @param config settings as {@code name=value}
     * @throws IllegalArgumentException for a bad count, an unknown setting or an invalid value
     */
    public static ClusterSpec of(int brokers, String[] topics, int partitions, String[] config) {
        Map<String, String> settings = new TreeMap<>();
        for (String setting : config) {
            String[] parts = setting.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("the setting '" + setting + "' has no value: write name=value");
            }
            settings.put(parts[0].strip(), parts[1].strip());
        }
        return new ClusterSpec(brokers, List.of(topics), partitions, settings);
    }

    /** Sets the brokers, the defaults for tests, the user's settings and the topics. */
    public void applyTo(ClusterBuilder<?> builder) {
        Topology topology = Topology.combined(brokers);
        builder.brokers(brokers)
                .config("num.partitions", String.valueOf(partitions))
                .config("default.replication.factor", String.valueOf(topology.defaultReplicationFactor()))
                .config("min.insync.replicas", String.valueOf(topology.defaultMinInSyncReplicas()))
                .config("offsets.topic.num.partitions", String.valueOf(brokers))
                .config("transaction.state.log.num.partitions", String.valueOf(brokers))
                .config("share.coordinator.state.topic.num.partitions", String.valueOf(brokers))
                .config("group.share.min.record.lock.duration.ms", "1000")
                .config("group.initial.rebalance.delay.ms", "0")
                .config("group.min.session.timeout.ms", "100")
                .config("group.streams.initial.rebalance.delay.ms", "0");
        for (String type : List.of("consumer", "share", "streams")) {
            builder.config("group." + type + ".min.session.timeout.ms", "100")
                    .config("group." + type + ".min.heartbeat.interval.ms", "10");
        }
        builder.configs(config);
        topics.forEach(name -> builder.topic(TopicSpec.named(name).partitions(partitions)));
    }

    /**
     * Describes a topic that a test asks for.
     *
     * @throws IllegalArgumentException for a bad count or an unknown setting
     */
    public static TopicSpec topic(String name, int partitions, Map<String, String> configs) {
        requirePartitions(partitions);
        for (String key : configs.keySet()) {
            if (ConfigDefinition.TOPIC.find(key).isEmpty()) {
                throw new IllegalArgumentException(
                        "topics have no setting '" + key + "'" + Spelling.hint(key, ConfigDefinition.TOPIC.names()));
            }
        }
        return TopicSpec.named(name).partitions(partitions).configs(configs);
    }

    private static void requirePartitions(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("partitions must be at least 1, not " + count);
        }
    }

    private static void validate(String name, String value) {
        if (RESERVED.contains(name)) {
            throw new IllegalArgumentException("the test kit sets '" + name + "' for each broker: remove the setting");
        }
        ConfigKey key = ListenerKey.parse(name).map(ListenerKey::key)
                .or(() -> ConfigDefinition.BROKER.find(name))
                .orElseThrow(() -> new IllegalArgumentException("brokers have no setting '" + name + "'" + hint(name)));
        try {
            key.parse(value);
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static String hint(String name) {
        if (ConfigDefinition.TOPIC.find(name).isPresent()) {
            return "; it is a topic setting, which createTopic accepts";
        }
        int keyStart = name.startsWith(ListenerKey.PREFIX) ? name.indexOf('.', ListenerKey.PREFIX.length()) + 1 : 0;
        return Spelling.closest(name.substring(keyStart), ConfigDefinition.BROKER.names())
                .map(key -> Spelling.hint(name.substring(0, keyStart) + key))
                .orElse("");
    }
}
