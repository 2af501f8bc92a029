package dev.seedlog.base.config;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The effective configuration of a topic. A topic-level override takes precedence over the broker's value for the
 * equivalent key (the synonym), which takes precedence over the default. Immutable.
 */
public final class TopicConfig {

    /** The configuration that has the values of all other keys; null for a node's defaults. */
    private final @Nullable TopicConfig defaults;
    private final Map<String, Object> values;
    /** The node's properties, from which its defaults come. */
    private final Config broker;

    /**
     * A long value is only parsed when it is read. Nodes resolve a topic's configuration for each of its partitions,
     * and rarely need a list of thousands of throttled replicas.
     */
    private record UnparsedValue(String name, @Nullable String text, Consumer<String> onIgnored) {

        @Nullable Object tryParse() {
            try {
                return parse(name, text);
            } catch (ConfigException e) {
                onIgnored.accept(e.getMessage());
                return null;
            }
        }
    }

    private TopicConfig(@Nullable TopicConfig defaults, Map<String, Object> values, Config broker) {
        this.broker = broker;
        this.defaults = defaults;
        this.values = values;
    }

    /** The configuration of a topic without its own values. */
    public static TopicConfig defaultsOf(Config broker) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (ConfigKey key : ConfigDefinition.TOPIC.keys()) {
            values.put(key.name(), inherited(broker, key));
        }
        TopicConfig config = new TopicConfig(null, values, broker);
        if (config.getLong(TopicConfigKeys.RETENTION_MS) == 0) {
            throw new ConfigException("Invalid retention time 0 in log.retention.hours, log.retention.minutes or"
                    + " log.retention.ms: it must be at least 1, or -1 for no limit");
        }
        config.check();
        return config;
    }

    /**
     * This configuration with other values, for a request that sets them.
     *
     * @param overrides the values by name, as text
     * @throws ConfigException if a name is unknown, or if a value is invalid or contradicts another one
     */
    public TopicConfig with(Map<String, String> overrides) {
        List<String> problems = new ArrayList<>();
        TopicConfig config = withValid(overrides, problems::add);
        config.parseAll();
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        config.check();
        return config;
    }

    /**
     * This configuration with other values, for settings that are already in use. Unknown names and invalid values are
     * ignored. Values that contradict each other are kept.
     *
     * @param overrides the values by name, as text
     * @param onIgnored receives the reason for each ignored value; for a long value, only when it is read or by
     *     {@link #parseAll}
     */
    public TopicConfig withValid(Map<String, String> overrides, Consumer<String> onIgnored) {
        if (overrides.isEmpty()) {
            return this;
        }
        Map<String, Object> own = new LinkedHashMap<>();
        new TreeMap<>(overrides).forEach((name, text) -> {
            UnparsedValue value = new UnparsedValue(name, text, onIgnored);
            own.put(name, text != null && text.length() > ConfigKey.MAX_SCALAR_LENGTH ? value : value.tryParse());
        });
        return new TopicConfig(this, own, broker);
    }

    /** Parses the long values that {@link #withValid} has deferred, so that invalid values are reported. */
    public void parseAll() {
        values.keySet().forEach(this::ownValue);
    }

    private @Nullable Object ownValue(String name) {
        Object own = values.get(name);
        return own instanceof UnparsedValue unparsed ? unparsed.tryParse() : own;
    }

    private static Object parse(String name, @Nullable String value) {
        ConfigKey key = ConfigDefinition.TOPIC.find(name)
                .orElseThrow(() -> new ConfigException("Unknown topic configuration: " + name));
        if (value == null) {
            throw new ConfigException("The topic configuration " + name + " has no value");
        }
        return key.parse(value);
    }

    /** The effective value as {@link ConfigType#parse} returns it. */
    public @Nullable Object value(ConfigKey key) {
        Object own = ownValue(key.name());
        return own != null || defaults == null ? own : defaults.value(key);
    }

    /** Whether the topic or the broker sets a value, even one that equals the built-in default. */
    public boolean isSet(ConfigKey key) {
        if (defaults != null) {
            return ownValue(key.name()) != null || defaults.isSet(key);
        }
        return key.synonyms().stream().map(synonym -> ConfigDefinition.BROKER.key(synonym.name()))
                .anyMatch(broker::isSet);
    }

    /** The effective value of an integer key of any size. */
    public long getLong(ConfigKey key) {
        return ((Number) required(key)).longValue();
    }

    /** The effective value of a key of type int. */
    public int getInt(ConfigKey key) {
        return ((Number) required(key)).intValue();
    }

    /** The effective value of a numeric key. */
    public double getDouble(ConfigKey key) {
        return ((Number) required(key)).doubleValue();
    }

    /** The effective value of a boolean key. */
    public boolean getBoolean(ConfigKey key) {
        return (Boolean) required(key);
    }

    /** The effective value of a string key. */
    public String getString(ConfigKey key) {
        return (String) required(key);
    }

    /** The effective value of a list key. */
    public List<String> getList(ConfigKey key) {
        List<String> items = new ArrayList<>();
        ((List<?>) required(key)).forEach(item -> items.add((String) item));
        return Collections.unmodifiableList(items);
    }

    /** The broker's value for a topic key: that of the first synonym with a value, else the key's default. */
    private static @Nullable Object inherited(Config broker, ConfigKey key) {
        for (ConfigSynonym synonym : key.synonyms()) {
            Object value = broker.value(ConfigDefinition.BROKER.key(synonym.name()));
            if (value != null) {
                return key.type() == ConfigType.LONG ? scaled((Number) value, synonym.factor()) : value;
            }
        }
        return key.defaultValue();
    }

    /** Negative durations mean "unlimited" in every unit. */
    private static Long scaled(Number value, long factor) {
        long number = value.longValue();
        if (factor == 1) {
            return number;
        }
        return number < 0 ? -1 : Math.multiplyExact(number, factor);
    }

    private void check() {
        long min = getLong(TopicConfigKeys.MIN_COMPACTION_LAG_MS);
        long max = getLong(TopicConfigKeys.MAX_COMPACTION_LAG_MS);
        if (min > max) {
            throw new ConfigException("Topic configurations contradict each other: "
                    + TopicConfigKeys.MIN_COMPACTION_LAG_MS + "=" + min + " exceeds "
                    + TopicConfigKeys.MAX_COMPACTION_LAG_MS + "=" + max);
        }
    }

    /** Each topic key that the code reads has a default. */
    private Object required(ConfigKey key) {
        return requireNonNull(value(key));
    }
}
