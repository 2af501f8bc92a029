package dev.seedlog.server.config;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigSynonym;
import dev.seedlog.base.config.ConfigType;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MinIsr;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the effective configuration of topics on this node. In order of precedence, a value comes from the topic
 * config, the per-broker dynamic config, the cluster-wide dynamic default, the node's static properties, or the
 * built-in default.
 */
public final class EffectiveTopicConfigs {

    private static final Logger LOG = LoggerFactory.getLogger(EffectiveTopicConfigs.class);

    /** The dynamic broker keys with the topic keys whose defaults they are. */
    private static final Map<String, ConfigKey> DYNAMIC = dynamicKeys();

    private final NodeConfig node;
    /** The logged warnings. Configurations are resolved often. */
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Uses the node's properties. */
    public EffectiveTopicConfigs(NodeConfig node) {
        this.node = node;
    }

    /**
     * The configuration of a topic. Unknown and invalid values are ignored with a warning: they may come from another
     * version, or from Apache Kafka. The topic's other values stay in effect, because without its cleanup policy or
     * retention time it would lose records.
     */
    public TopicConfig of(ConfigsImage configs, String topic) {
        return of(configs, configs.of(ConfigResource.topic(topic)), "topic " + topic);
    }

    /**
     * The {@code min.insync.replicas} of a topic with these values of its own. A stored cluster-wide value that only
     * stands in for an unset value is skipped. The node's properties then apply, unless the node is a controller, whose
     * properties take effect when all voters agree.
     *
     * @param config the topic's effective configuration
     */
    MinIsr minIsr(ConfigsImage configs, TreePMap<String, String> ofTopic, TopicConfig config) {
        ClusterMinIsr cluster = ClusterMinIsr.of(configs);
        boolean isSetDynamically = ofTopic.containsKey(ClusterMinIsr.KEY)
                || configs.value(ConfigResource.broker(node.nodeId()), ClusterMinIsr.KEY) != null
                || (cluster.value() != null && !cluster.isUnset());
        if (isSetDynamically) {
            return MinIsr.of(config.getInt(TopicConfigKeys.MIN_INSYNC_REPLICAS));
        }
        return cluster.isUnset() && node.has(ProcessRole.CONTROLLER) ? MinIsr.UNSET : MinIsr.of(node.config());
    }

    /** The configuration of a topic that gets these values of its own. */
    TopicConfig ofNew(ConfigsImage configs, TreePMap<String, String> ofTopic) {
        return of(configs, ofTopic, "a new topic");
    }

    private TopicConfig of(ConfigsImage configs, TreePMap<String, String> ofTopic, String name) {
        ConfigResource broker = ConfigResource.broker(node.nodeId());
        return defaults(configs, broker, configs.of(broker)).withValid(ofTopic, why -> warn(name, why));
    }

    /** The topic defaults that result if one broker, or {@link ConfigResource#ALL_BROKERS}, has these values. */
    TopicConfig defaults(ConfigsImage configs, ConfigResource brokers, TreePMap<String, String> values) {
        if (brokers.equals(ConfigResource.ALL_BROKERS)) {
            return node.topicDefaults().withValid(topicDefaults(values), why -> warn("all brokers", why));
        }
        return defaults(configs, ConfigResource.ALL_BROKERS, configs.of(ConfigResource.ALL_BROKERS))
                .withValid(topicDefaults(values), why -> warn("broker " + brokers.name(), why));
    }

    private void warn(String owner, String why) {
        String warning = owner + ": " + why;
        if (warnings.add(warning)) {
            LOG.warn("Ignored an invalid topic setting of {}", warning);
        }
    }

    /**
     * Validates the changed values of a topic, with this node's properties as defaults. Dynamic defaults are not
     * considered, because they can change later.
     *
     * @throws ConfigException if a name is unknown, or if a value is invalid or contradicts another one
     */
    void validate(Map<String, String> after, Map<String, String> before) {
        Map<String, String> changed = changed(after, before);
        if (!changed.isEmpty()) {
            Map<String, String> unchanged = new TreeMap<>(after);
            unchanged.keySet().removeAll(changed.keySet());
            // Invalid values that are already in use do not prevent other changes.
            node.topicDefaults().withValid(unchanged, why -> {}).with(changed);
        }
    }

    private static Map<String, String> changed(Map<String, String> after, Map<String, String> before) {
        Map<String, String> changed = new TreeMap<>(after);
        changed.entrySet().removeAll(before.entrySet());
        return changed;
    }

    /**
     * Validates the topic defaults that result from the dynamic values of a broker, or of all. As in Kafka, they may
     * contradict each other, because other brokers can have other ones.
     *
     * @throws ConfigException if a changed default is invalid
     */
    void validateDefaults(TreePMap<String, String> after, TreePMap<String, String> before) {
        node.topicDefaults().withValid(changed(topicDefaults(after), topicDefaults(before)), why -> {
            throw new ConfigException(why);
        }).parseAll();
    }

    private static Map<String, String> topicDefaults(TreePMap<String, String> ofBroker) {
        Map<String, String> defaults = new TreeMap<>();
        ofBroker.forEach((name, value) -> {
            ConfigKey topicKey = DYNAMIC.get(name);
            if (topicKey != null) {
                // As in Kafka, any negative retention time of a broker means no limit.
                boolean unlimited = topicKey.equals(TopicConfigKeys.RETENTION_MS) && isNegative(value);
                defaults.put(topicKey.name(), unlimited ? "-1" : value);
            }
        });
        return defaults;
    }

    private static boolean isNegative(String value) {
        try {
            return (Long) ConfigType.LONG.parse(value) < 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** No topic key has two dynamic broker keys, and their units are the same. */
    private static Map<String, ConfigKey> dynamicKeys() {
        Map<String, ConfigKey> keys = new LinkedHashMap<>();
        for (ConfigKey topicKey : ConfigDefinition.TOPIC.keys()) {
            for (ConfigSynonym synonym : topicKey.synonyms()) {
                if (ConfigDefinition.BROKER.key(synonym.name()).updateMode() != ConfigUpdateMode.READ_ONLY) {
                    keys.put(synonym.name(), topicKey);
                }
            }
        }
        return keys;
    }
}
