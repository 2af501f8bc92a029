package dev.seedlog.base.config;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Defines all configuration keys of one scope, such as broker or topic: the Kafka 4.4.0 keys and Seedlog's own keys.
 * The definitions are loaded from the resource {@code keys.tsv}, which has one line per key.
 */
public final class ConfigDefinition {

    /** Broker configurations. */
    public static final ConfigDefinition BROKER;

    /** Topic configurations. */
    public static final ConfigDefinition TOPIC;

    /** Group configurations. */
    public static final ConfigDefinition GROUP;

    /** Configurations of client metrics subscriptions. */
    public static final ConfigDefinition CLIENT_METRICS;

    private static final String TABLE = "keys.tsv";

    static {
        Map<ConfigScope, Map<String, ConfigKey>> keys = new EnumMap<>(ConfigScope.class);
        for (ConfigScope scope : ConfigScope.values()) {
            keys.put(scope, new LinkedHashMap<>());
        }
        for (String row : readTable().split("\n")) {
            if (!row.startsWith("#")) {
                ConfigKey key = ConfigKey.ofRow(row);
                requireNonNull(keys.get(key.scope())).put(key.name(), key);
            }
        }
        BROKER = new ConfigDefinition(requireNonNull(keys.get(ConfigScope.BROKER)));
        TOPIC = new ConfigDefinition(requireNonNull(keys.get(ConfigScope.TOPIC)));
        GROUP = new ConfigDefinition(requireNonNull(keys.get(ConfigScope.GROUP)));
        CLIENT_METRICS = new ConfigDefinition(requireNonNull(keys.get(ConfigScope.CLIENT_METRICS)));
    }

    private final Map<String, ConfigKey> keys;

    private ConfigDefinition(Map<String, ConfigKey> keys) {
        this.keys = Collections.unmodifiableMap(keys);
    }

    private static String readTable() {
        try (InputStream in = ConfigDefinition.class.getResourceAsStream(TABLE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The key with this name, if it exists. */
    public Optional<ConfigKey> find(String name) {
        return Optional.ofNullable(keys.get(name));
    }

    /**
     * The key with this name.
     *
     * @throws IllegalArgumentException if it does not exist
     */
    public ConfigKey key(String name) {
        return find(name).orElseThrow(() -> new IllegalArgumentException("there is no configuration named " + name));
    }

    /** The names of all keys, sorted. */
    public Collection<String> names() {
        return keys.keySet();
    }

    /** All keys, sorted by name. */
    public Collection<ConfigKey> keys() {
        return keys.values();
    }
}
