package dev.seedlog.base.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A configuration key with its type, accepted values and default. */
public final class ConfigKey {

    /**
     * The maximum length of a new topic or group configuration value, in characters. The limit does not apply to
     * {@linkplain ConfigRange#isPerPartition per-partition lists}.
     */
    public static final int MAX_SCALAR_LENGTH = 1_024;

    private static final int MODE_COLUMN = 8;

    private final ConfigScope scope;
    private final String name;
    private final ConfigType type;
    private final ConfigRange range;
    private final @Nullable String defaultText;
    private final @Nullable Object defaultValue;
    private final boolean implemented;
    private final List<ConfigSynonym> synonyms;
    private final String documentation;
    private final ConfigUpdateMode updateMode;

    private ConfigKey(String[] columns) {
        this.scope = ConfigScope.valueOf(columns[0].replace('-', '_').toUpperCase(Locale.ROOT));
        this.name = columns[1];
        this.type = ConfigType.valueOf(columns[2].toUpperCase(Locale.ROOT));
        this.defaultText = columns[3].equals("null") ? null : columns[3];
        this.range = columns[4].isEmpty() ? ConfigRange.ANY : ConfigRange.parse(columns[4]);
        this.implemented = columns[5].equals("yes");
        this.synonyms = columns[6].isEmpty() ? List.of()
                : Arrays.stream(columns[6].split(",")).map(ConfigSynonym::parse).toList();
        this.documentation = columns[7];
        this.updateMode = columns.length == MODE_COLUMN ? ConfigUpdateMode.READ_ONLY
                : ConfigUpdateMode.ofName(columns[MODE_COLUMN]);
        // Some of Kafka's defaults are outside of the accepted range, so defaults are not validated.
        this.defaultValue = defaultText == null ? null : type.parse(defaultText);
    }

    /**
     * Parses a row of {@code keys.tsv}: scope, name, type, default, range, implemented, synonyms, documentation, and
     * update mode.
     */
    static ConfigKey ofRow(String row) {
        return new ConfigKey(row.split("\t", -1));
    }

    /** An unknown broker key, perhaps of a plugin. Its value may be a secret and is never shown. */
    public static ConfigKey unknown(String name) {
        return ofRow("broker\t" + name + "\tunknown\tnull\t\tno\t\t\tcluster-wide");
    }

    public ConfigScope scope() {
        return scope;
    }

    public String name() {
        return name;
    }

    public ConfigType type() {
        return type;
    }

    /** The accepted values. */
    public ConfigRange range() {
        return range;
    }

    /** The default as text. */
    public @Nullable String defaultText() {
        return defaultText;
    }

    /** The default as {@link ConfigType#parse} returns it. */
    public @Nullable Object defaultValue() {
        return defaultValue;
    }

    /** Whether the key is implemented. Any value but the default of another key gives a warning or an error. */
    public boolean implemented() {
        return implemented;
    }

    /** The broker keys that provide the default of a topic or group key, in order of preference. */
    public List<ConfigSynonym> synonyms() {
        return synonyms;
    }

    /** Whether the key can be updated dynamically. Only for broker keys. */
    public ConfigUpdateMode updateMode() {
        return updateMode;
    }

    /** Whether the key configures SASL authentication. */
    public boolean isSaslKey() {
        return name.startsWith("sasl.") || name.equals("connections.max.reauth.ms");
    }

    /** Whether the value must not be shown. */
    public boolean sensitive() {
        return type == ConfigType.PASSWORD || type == ConfigType.UNKNOWN;
    }

    /** The documentation; empty for keys that are not implemented. */
    public String documentation() {
        return documentation;
    }

    /**
     * Parses and validates a value.
     *
     * @throws ConfigException with the key, the value and the accepted values
     */
    public Object parse(String text) {
        Object value;
        try {
            value = type.parse(text);
        } catch (IllegalArgumentException e) {
            throw invalid(text);
        }
        if (!range.contains(value)) {
            throw invalid(text);
        }
        return value;
    }

    /**
     * Whether a value is the default.
     *
     * @throws ConfigException if it is invalid
     */
    public boolean isDefault(String text) {
        return parse(text).equals(defaultValue);
    }

    private ConfigException invalid(String text) {
        String shown = type == ConfigType.PASSWORD ? "(hidden)" : "'" + text + "'";
        return new ConfigException("Invalid value " + shown + " for configuration " + name + ": it must be "
                + range.describe(type));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConfigKey that && that.scope == scope && that.name.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
