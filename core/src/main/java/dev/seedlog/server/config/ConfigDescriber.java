package dev.seedlog.server.config;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigSynonym;
import dev.seedlog.base.config.ConfigTexts;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MinIsr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Builds the entries for DescribeConfigs: each config's effective value, and all of its sources in precedence order.
 */
public final class ConfigDescriber {

    private final NodeConfig node;
    private final EffectiveTopicConfigs effective;

    /** Uses the node's properties. */
    public ConfigDescriber(NodeConfig node) {
        this.node = node;
        this.effective = new EffectiveTopicConfigs(node);
    }

    /**
     * The description of one config.
     *
     * @param name the config name, which may have a listener prefix
     * @param key the key
     * @param readOnly whether a change needs a restart
     * @param prevailing the effective value in the key's own unit
     * @param values the values from all sources, in precedence order; empty for a default that has no broker synonym
     */
    public record Described(String name, ConfigKey key, boolean readOnly, @Nullable String prevailing,
            List<Value> values) {

        /** The effective value; null if there is none or it is sensitive. */
        public @Nullable String value() {
            return sensitive() ? null : prevailing;
        }

        /** The source of the effective value. */
        public ConfigSource source() {
            return values.isEmpty() ? ConfigSource.DEFAULT : values.get(0).source();
        }

        /** Whether the value must not be shown. */
        public boolean sensitive() {
            return key.sensitive();
        }
    }

    /**
     * A config's value from one source.
     *
     * @param name the key under which it was set
     * @param text the value
     * @param source the source
     */
    public record Value(String name, @Nullable String text, ConfigSource source) {
    }

    /** All configurations of a topic, sorted by name. */
    public List<Described> topic(ConfigsImage configs, String topic, int replicationFactor) {
        TreePMap<String, String> own = configs.of(ConfigResource.topic(topic));
        TopicConfig comesTo = effective.of(configs, topic);
        List<Described> all = new ArrayList<>();
        for (ConfigKey key : ConfigDefinition.TOPIC.keys()) {
            List<Value> values = topicValues(configs, own, key);
            if (key.equals(TopicConfigKeys.MIN_INSYNC_REPLICAS)) {
                all.add(minIsr(configs, own, comesTo, replicationFactor));
            } else if (!values.isEmpty() || !InternalKeys.contains(key.name())) {
                // A synonym may have another unit: log.retention.hours=1 is retention.ms=3600000.
                all.add(new Described(key.name(), key, false, ConfigTexts.of(comesTo.value(key)), values));
            }
        }
        return all;
    }

    /** A topic's {@code min.insync.replicas}, whose default depends on the replication factor. */
    Described minIsr(ConfigsImage configs, TreePMap<String, String> own, TopicConfig config, int replicationFactor) {
        ConfigKey key = TopicConfigKeys.MIN_INSYNC_REPLICAS;
        MinIsr minIsr = effective.minIsr(configs, own, config);
        return minIsr.equals(MinIsr.UNSET) ? ofComputedDefault(key, false, minIsr.forReplicas(replicationFactor))
                : new Described(key.name(), key, false, Integer.toString(minIsr.guaranteed()),
                        topicValues(configs, own, key));
    }

    private static Described ofComputedDefault(ConfigKey key, boolean readOnly, int value) {
        String text = Integer.toString(value);
        return new Described(key.name(), key, readOnly, text,
                List.of(new Value(key.name(), text, ConfigSource.DEFAULT)));
    }

    /** The source of a topic's value. */
    ConfigSource topicSource(ConfigsImage configs, TreePMap<String, String> own, ConfigKey key) {
        List<Value> values = topicValues(configs, own, key);
        return values.isEmpty() ? ConfigSource.DEFAULT : values.get(0).source();
    }

    private List<Value> topicValues(ConfigsImage configs, TreePMap<String, String> own, ConfigKey key) {
        List<Value> values = ownValues(own, key, ConfigSource.TOPIC);
        List<Value> ofBroker = brokerValues(configs, key.synonyms());
        boolean set = !ofBroker.isEmpty() && ofBroker.get(0).source() != ConfigSource.DEFAULT;
        values.addAll(set ? ofBroker : fromNewestName(ofBroker, key.synonyms()));
        return values;
    }

    /**
     * All configurations of this broker, sorted by name, followed by those of listeners and unknown ones.
     *
     * @param defaultFactor the replication factor of new topics if {@code default.replication.factor} is unset
     */
    public List<Described> broker(ConfigsImage configs, int defaultFactor) {
        List<Described> all = new ArrayList<>();
        for (ConfigKey key : ConfigDefinition.BROKER.keys()) {
            List<Value> values = fromNewestName(brokerValues(configs, names(key)), names(key));
            boolean set = !values.isEmpty() && values.get(0).source() != ConfigSource.DEFAULT;
            if (!set && key.equals(BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR)) {
                all.add(ofComputedDefault(key, true, defaultFactor));
            } else if (!set && key.equals(BrokerConfigKeys.MIN_INSYNC_REPLICAS)) {
                all.add(ofComputedDefault(key, false, MinIsr.UNSET.forReplicas(defaultFactor)));
            } else if (set || !InternalKeys.contains(key.name())) {
                all.add(ofBroker(key.name(), values));
            }
        }
        for (String name : otherNames(configs)) {
            all.add(ofBroker(name, setValues(configs, name)));
        }
        return all;
    }

    private static Described ofBroker(String name, List<Value> values) {
        ConfigKey key = DynamicBrokerKeys.keyOf(name).orElseGet(() -> ConfigKey.unknown(name));
        return new Described(name, key, key.updateMode() == ConfigUpdateMode.READ_ONLY,
                values.isEmpty() ? key.defaultText() : values.get(0).text(), values);
    }

    /** All configurations of a group, sorted by name. */
    public List<Described> group(ConfigsImage configs, String group) {
        TreePMap<String, String> own = configs.of(ConfigResource.group(group));
        List<Described> all = new ArrayList<>();
        for (ConfigKey key : ConfigDefinition.GROUP.keys()) {
            List<Value> values = ownValues(own, key, ConfigSource.GROUP);
            values.addAll(key.synonyms().isEmpty() ? defaultValue(key) : brokerValues(configs, key.synonyms()));
            if (own.containsKey(key.name()) || !InternalKeys.contains(key.name())) {
                all.add(new Described(key.name(), key, false, values.get(0).text(), values));
            }
        }
        return all;
    }

    /** All configurations of a client metrics subscription, sorted by name. */
    public List<Described> clientMetrics(ConfigsImage configs, String subscription) {
        TreePMap<String, String> own =
                configs.of(new ConfigResource(ConfigResource.CLIENT_METRICS, subscription));
        List<Described> all = new ArrayList<>();
        for (ConfigKey key : ConfigDefinition.CLIENT_METRICS.keys()) {
            List<Value> values = ownValues(own, key, ConfigSource.CLIENT_METRICS);
            all.add(new Described(key.name(), key, false,
                    values.isEmpty() ? key.defaultText() : values.get(0).text(), values));
        }
        return all;
    }

    /** The dynamic configurations of all brokers. */
    public List<Described> allBrokers(ConfigsImage configs) {
        List<Described> all = new ArrayList<>();
        setForAllBrokers(configs).forEach((name, text) -> all.add(ofBroker(name,
                List.of(new Value(name, text, ConfigSource.DYNAMIC_DEFAULT_BROKER)))));
        return all;
    }

    /** The cluster-wide values, without the stand-in for an unset {@code min.insync.replicas}. */
    private static TreePMap<String, String> setForAllBrokers(ConfigsImage configs) {
        TreePMap<String, String> stored = configs.of(ConfigResource.ALL_BROKERS);
        return ClusterMinIsr.of(configs).isUnset() ? stored.minus(ClusterMinIsr.KEY) : stored;
    }

    /** The names of listener settings and unknown ones that were set for this broker or for all. */
    private Set<String> otherNames(ConfigsImage configs) {
        Set<String> names = new TreeSet<>();
        configs.of(ConfigResource.ALL_BROKERS).forEach((name, text) -> names.add(name));
        configs.of(ConfigResource.broker(node.nodeId())).forEach((name, text) -> names.add(name));
        names.removeIf(name -> ConfigDefinition.BROKER.find(name).isPresent());
        return names;
    }

    private static List<Value> ownValues(TreePMap<String, String> own, ConfigKey key, ConfigSource source) {
        List<Value> values = new ArrayList<>();
        if (own.containsKey(key.name())) {
            values.add(new Value(key.name(), own.get(key.name()), source));
        }
        return values;
    }

    private static List<Value> defaultValue(ConfigKey key) {
        return key.defaultText() == null || InternalKeys.isThrottle(key.name()) ? List.of()
                : List.of(new Value(key.name(), key.defaultText(), ConfigSource.DEFAULT));
    }

    /** A broker key and its older names, such as log.retention.ms with log.retention.minutes and hours. */
    private static List<ConfigSynonym> names(ConfigKey key) {
        for (ConfigKey topicKey : ConfigDefinition.TOPIC.keys()) {
            List<ConfigSynonym> all = topicKey.synonyms();
            for (int i = 0; i < all.size(); i++) {
                if (all.get(i).name().equals(key.name())) {
                    return all.subList(i, all.size());
                }
            }
        }
        return List.of(new ConfigSynonym(key.name(), 1));
    }

    /** All values of a broker configuration with several names, followed by the defaults. */
    private List<Value> brokerValues(ConfigsImage configs, List<ConfigSynonym> names) {
        List<Value> values = new ArrayList<>();
        for (ConfigSynonym name : names) {
            values.addAll(setValues(configs, name.name()));
        }
        for (ConfigSynonym name : names) {
            values.addAll(defaultValue(ConfigDefinition.BROKER.key(name.name())));
        }
        return values;
    }

    /**
     * Older names are only shown if the newest one is not set: log.roll.ms does not show the default of log.roll.hours.
     */
    private static List<Value> fromNewestName(List<Value> values, List<ConfigSynonym> names) {
        return values.stream().dropWhile(value -> !value.name().equals(names.get(0).name())).toList();
    }

    private List<Value> setValues(ConfigsImage configs, String name) {
        List<Value> values = new ArrayList<>();
        String dynamic = configs.value(ConfigResource.broker(node.nodeId()), name);
        if (dynamic != null) {
            values.add(new Value(name, dynamic, ConfigSource.DYNAMIC_BROKER));
        }
        String forAll = name.equals(ClusterMinIsr.KEY) ? setForAllBrokers(configs).get(name)
                : configs.value(ConfigResource.ALL_BROKERS, name);
        if (forAll != null) {
            values.add(new Value(name, forAll, ConfigSource.DYNAMIC_DEFAULT_BROKER));
        }
        inFiles(name).ifPresent(entry -> values.add(new Value(name, entry.value(), ConfigSource.STATIC_BROKER)));
        return values;
    }

    /** The node id has two names, and either sets both. */
    private Optional<ConfigEntry> inFiles(String name) {
        Config files = node.config();
        boolean number = name.equals(BrokerConfigKeys.BROKER_ID.name()) || name.equals(BrokerConfigKeys.NODE_ID.name());
        return number ? files.entry(BrokerConfigKeys.NODE_ID).or(() -> files.entry(BrokerConfigKeys.BROKER_ID))
                : files.entry(name);
    }
}
