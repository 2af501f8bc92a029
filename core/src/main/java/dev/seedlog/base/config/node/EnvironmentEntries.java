package dev.seedlog.base.config.node;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads configurations from environment variables: {@code KAFKA_NUM_PARTITIONS} or {@code KAFKA_CFG_NUM_PARTITIONS}
 * sets {@code num.partitions}. In a variable name, one underscore stands for a dot, two for an underscore, and three
 * for a dash.
 *
 * <p>Other variables may have the same prefix, such as {@code KAFKA_PORT=tcp://10.0.0.1:9092} in a container next to a
 * service named kafka. Variables that match no configuration key are therefore ignored with a warning.
 *
 * @param entries the entries by key name; {@code KAFKA_CFG_} has precedence over {@code KAFKA_}
 * @param ignored the names of ignored variables, sorted, excluding the variables that start scripts read
 */
public record EnvironmentEntries(List<ConfigEntry> entries, List<String> ignored) {

    private static final String LONG_PREFIX = "KAFKA_CFG_";
    private static final String PREFIX = "KAFKA_";

    /** The prefix of the settings of configuration providers, whose names are free. */
    private static final String OF_PROVIDERS = "config.providers.";

    /** Variables that Kafka's scripts and images read. */
    private static final Set<String> OF_START_SCRIPTS = new TreeSet<>(List.of("KAFKA_HEAP_OPTS", "KAFKA_OPTS",
            "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_GC_LOG_OPTS", "KAFKA_LOG4J_OPTS", "KAFKA_JMX_OPTS", "KAFKA_JMX_PORT",
            "KAFKA_HOME", "KAFKA_VERSION", "KAFKA_DEBUG", "KAFKA_CLUSTER_ID"));

    /** Selects the configurations from an environment. */
    public static EnvironmentEntries of(Map<String, String> environment) {
        Map<String, ConfigEntry> plain = new TreeMap<>();
        Map<String, ConfigEntry> prevailing = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            String name = variable.getKey();
            if (!name.startsWith(PREFIX) || OF_START_SCRIPTS.contains(name)) {
                continue;
            }
            Optional<String> key = keyName(name);
            if (key.isEmpty() || variable.getValue().startsWith("tcp://")) {
                ignored.add(name);
            } else {
                (name.startsWith(LONG_PREFIX) ? prevailing : plain).put(key.get(),
                        new ConfigEntry(key.get(), variable.getValue(), "environment variable " + name));
            }
        }
        Map<String, ConfigEntry> entries = new LinkedHashMap<>(plain);
        entries.putAll(prevailing);
        return new EnvironmentEntries(
                entries.values().stream().sorted(Comparator.comparing(ConfigEntry::name)).toList(),
                List.copyOf(ignored));
    }

    /** The name of an ignored variable, followed by the name that was probably meant. */
    public static String withHint(String variable) {
        String prefix = variable.startsWith(LONG_PREFIX) ? LONG_PREFIX : PREFIX;
        List<String> known = ConfigDefinition.BROKER.names().stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replace('.', '_')).toList();
        return variable + Spelling.closest(variable.substring(prefix.length()), known)
                .map(meant -> " (did you mean " + prefix + meant + "?)").orElse("");
    }

    /** The ignored variables as entries, for plugins that define their own settings. */
    public List<ConfigEntry> unknownEntries(Map<String, String> environment) {
        return ignored.stream().filter(variable -> keyName(variable).isEmpty()).map(variable -> new ConfigEntry(
                settingName(variable), environment.getOrDefault(variable, ""), "environment variable " + variable))
                .toList();
    }

    private static String settingName(String variable) {
        String rest = variable.substring(variable.startsWith(LONG_PREFIX) ? LONG_PREFIX.length() : PREFIX.length());
        return rest.toLowerCase(Locale.ROOT).replace("___", "-").replace("__", "\u0000").replace('_', '.')
                .replace('\u0000', '_');
    }

    /** The key of a variable, if there is one. */
    private static Optional<String> keyName(String variable) {
        String name = settingName(variable);
        if (name.startsWith(OF_PROVIDERS) || name.startsWith(TieredStoragePlugins.SETTINGS_PREFIX)) {
            return Optional.of(name);
        }
        return ListenerKey.parse(name).map(ofListener -> name)
                .or(() -> ConfigDefinition.BROKER.find(name).map(ConfigKey::name));
    }
}
