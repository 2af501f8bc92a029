package dev.seedlog.base.config;

import dev.seedlog.base.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The validated broker configuration, with the source of each value. Keys that are not set have their default. */
public final class Config {

    /** An administrator can send any number of unknown names, and each suggestion searches all keys. */
    private static final int MAX_SUGGESTIONS = 10;

    private final Map<String, ConfigEntry> entries;
    private final Map<String, Object> values;
    private final List<ConfigEntry> unknown;

    private Config(Map<String, ConfigEntry> entries, Map<String, Object> values, List<ConfigEntry> unknown) {
        this.entries = entries;
        this.values = values;
        this.unknown = unknown;
    }

    /**
     * Validates entries. A later entry replaces an earlier one of the same name, which is then not validated.
     *
     * @param entriesByPrecedence entries of the file, then of the environment, then of the command line
     * @throws ConfigException with all invalid values
     */
    public static Config of(List<ConfigEntry> entriesByPrecedence) {
        return new Config(Collections.emptyMap(), Collections.emptyMap(), List.of()).with(entriesByPrecedence);
    }

    /**
     * This configuration as a listener uses it: {@code listener.name.NAME.KEY} overrides {@code KEY}.
     *
     * @param name the name of the listener in any case
     */
    public Config forListener(String name) {
        return overriddenBy(name, null);
    }

    /**
     * This configuration as a SASL mechanism of a listener uses it: {@code listener.name.NAME.MECHANISM.KEY} overrides
     * {@code listener.name.NAME.KEY}, and that overrides {@code KEY}.
     *
     * @param name the name of the listener in any case
     * @param mechanism the name of the mechanism in any case, such as SCRAM-SHA-256
     */
    public Config forMechanism(String name, @Nullable String mechanism) {
        return forListener(name).overriddenBy(name, mechanism);
    }

    private Config overriddenBy(String listener, @Nullable String mechanism) {
        List<ConfigEntry> overrides = new ArrayList<>();
        for (ConfigEntry entry : entries.values()) {
            ListenerKey parsed = ListenerKey.parse(entry.name()).orElse(null);
            if (parsed != null && parsed.isFor(listener, mechanism)) {
                overrides.add(
                        new ConfigEntry(parsed.key().name(), entry.value(), entry.source() + ": " + entry.name()));
            }
        }
        return overrides.isEmpty() ? this : with(overrides);
    }

    /**
     * This configuration with other values for some keys.
     *
     * @throws ConfigException with all invalid values
     */
    public Config with(List<ConfigEntry> others) {
        Map<String, ConfigEntry> changes = new LinkedHashMap<>();
        others.forEach(entry -> changes.put(entry.name(), entry));
        Config changed = new Config(new LinkedHashMap<>(entries), new LinkedHashMap<>(values),
                new ArrayList<>(unknown));
        List<String> problems = new ArrayList<>();
        for (ConfigEntry entry : changes.values()) {
            Optional<ConfigKey> key = keyOf(entry);
            if (key.isEmpty()) {
                changed.unknown.add(entry);
                continue;
            }
            try {
                changed.values.put(entry.name(), key.get().parse(entry.value()));
                changed.entries.put(entry.name(), entry);
            } catch (ConfigException e) {
                problems.add(entry.source() + ": " + e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        return changed;
    }

    /** The key that an entry sets, with or without a listener prefix; empty if the name is unknown. */
    public static Optional<ConfigKey> keyOf(ConfigEntry entry) {
        return ListenerKey.parse(entry.name()).map(ListenerKey::key)
                .or(() -> ConfigDefinition.BROKER.find(entry.name()));
    }

    private static boolean isWithoutEffect(ConfigEntry entry) {
        ConfigKey key = keyOf(entry).orElseThrow();
        return key.implemented() ? !ListenerKey.parse(entry.name()).map(ListenerKey::hasEffect).orElse(true)
                : !key.isDefault(entry.value());
    }

    /** The warnings for the operator, one per line. */
    public List<String> warnings() {
        return warnings("is ignored");
    }

    /** The warnings for the operator. {@code useOfUnknown} says what happens to entries with unknown names. */
    public List<String> warnings(String useOfUnknown) {
        List<String> warnings = new ArrayList<>();
        if (!unknown.isEmpty()) {
            warnings.add("unknown configuration " + useOfUnknown + ": " + String.join(", ", describeUnknown()));
        }
        List<String> withoutEffect = entries.values().stream().filter(Config::isWithoutEffect)
                .map(entry -> entry.name() + " (" + entry.source() + ")").toList();
        if (!withoutEffect.isEmpty()) {
            warnings.add("configuration that is not implemented yet has no effect: "
                    + String.join(", ", withoutEffect));
        }
        return warnings;
    }

    private List<String> describeUnknown() {
        List<String> described = new ArrayList<>();
        for (ConfigEntry entry : unknown) {
            String hint = described.size() < MAX_SUGGESTIONS
                    ? Spelling.hint(entry.name(), ConfigDefinition.BROKER.names()) : "";
            described.add(entry.name() + " (" + entry.source() + hint + ")");
        }
        return described;
    }

    /** Whether the key is set. */
    public boolean isSet(ConfigKey key) {
        return values.containsKey(key.name());
    }

    /** All entries of known names. */
    public Collection<ConfigEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /** The entries whose names are not keys, in ascending precedence. Plugins may use them. */
    public List<ConfigEntry> unknownEntries() {
        return Collections.unmodifiableList(unknown);
    }

    /** The last entry of a name that is no key. Its value can be the secret of a plugin. */
    public Optional<ConfigEntry> unknownEntry(String name) {
        return unknown.stream().filter(entry -> entry.name().equals(name)).reduce((earlier, later) -> later);
    }

    /** The entry of a key that is set. */
    public Optional<ConfigEntry> entry(ConfigKey key) {
        return entry(key.name());
    }

    /** The entry of a name that is set, which can have the prefix of a listener. */
    public Optional<ConfigEntry> entry(String name) {
        return Optional.ofNullable(entries.get(name));
    }

    /** The value as {@link ConfigType#parse} returns it, or the default, which may be null. */
    public @Nullable Object value(ConfigKey key) {
        Object value = values.get(key.name());
        return value == null ? key.defaultValue() : value;
    }

    /** The value of a key of type int or short. */
    public int getInt(ConfigKey key) {
        return ((Number) required(key)).intValue();
    }

    /** The value of an integer key of any size. */
    public long getLong(ConfigKey key) {
        return ((Number) required(key)).longValue();
    }

    /** The value of a numeric key. */
    public double getDouble(ConfigKey key) {
        return ((Number) required(key)).doubleValue();
    }

    /** The value of a boolean key. */
    public boolean getBoolean(ConfigKey key) {
        return (Boolean) required(key);
    }

    /** The value of a string key. */
    public @Nullable String getString(ConfigKey key) {
        return (String) value(key);
    }

    /** The value of a string key for which an empty text means the same as no value. */
    public @Nullable String getNonEmptyString(ConfigKey key) {
        String value = getString(key);
        return value == null || value.isEmpty() ? null : value;
    }

    /**
     * The value of a string key that has a default.
     *
     * @throws ConfigException if it has neither a value nor a default
     */
    public String getRequiredString(ConfigKey key) {
        return (String) required(key);
    }

    /** The items of a list key; empty if it has no value. */
    public List<String> getList(ConfigKey key) {
        List<String> items = new ArrayList<>();
        if (value(key) instanceof List<?> list) {
            list.forEach(item -> items.add((String) item));
        }
        return Collections.unmodifiableList(items);
    }

    private Object required(ConfigKey key) {
        Object value = value(key);
        if (value == null) {
            throw new ConfigException("Missing required configuration " + key.name() + ", which has no default");
        }
        return value;
    }

    /** An exception for an invalid value, with its source. */
    public ConfigException invalid(ConfigKey key, String why) {
        return invalid(key, key.sensitive(), why);
    }

    /** An exception for an invalid value that may contain a secret. It shows the source, but not the value. */
    public ConfigException invalidHidden(ConfigKey key, String why) {
        return invalid(key, true, why);
    }

    private ConfigException invalid(ConfigKey key, boolean isHidden, String why) {
        Optional<ConfigEntry> entry = entry(key);
        String source = entry.map(written -> written.source() + ": ").orElse("");
        String value = entry.map(ConfigEntry::value).orElse(String.valueOf(key.defaultText()));
        return new ConfigException(source + "Invalid value " + (isHidden ? "(hidden)" : "'" + value + "'")
                + " for configuration " + key.name() + ": " + why);
    }
}
