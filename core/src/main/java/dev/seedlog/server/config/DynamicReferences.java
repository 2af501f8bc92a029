package dev.seedlog.server.config;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.NodeConfig;
import java.util.List;
import java.util.Optional;

/**
 * Finds config provider references (KIP-297) in dynamic settings. Kafka resolves such references, but Seedlog runs
 * providers only at startup, so the reference text itself would become the password. As in Kafka, text is a reference
 * only if the static or dynamic {@code config.providers} lists its provider. Any other text is an ordinary value.
 */
public final class DynamicReferences {

    private static final ConfigKey PROVIDERS = ConfigDefinition.BROKER.key("config.providers");

    private DynamicReferences() {
    }

    /**
     * The dynamic settings that contain a reference.
     *
     * @param effective the node's configuration with its dynamic settings
     */
    public static List<ConfigEntry> find(NodeConfig node, Config effective) {
        List<String> providers = effective.getList(PROVIDERS);
        return effective.entries().stream()
                .filter(entry -> !node.config().entry(entry.name()).equals(Optional.of(entry)))
                .filter(entry -> providers.stream().anyMatch(provider -> refersTo(entry.value(), provider))).toList();
    }

    private static boolean refersTo(String value, String provider) {
        int start = value.indexOf("${" + provider + ":");
        return start >= 0 && value.indexOf('}', start) >= 0;
    }

    /**
     * Rejects a setting that {@link #find} has returned.
     *
     * @throws ConfigException always, with the name of the setting but not its value
     */
    public static void reject(ConfigEntry entry) {
        throw new ConfigException("The dynamic setting " + entry.name() + " of " + entry.source() + " refers to "
                + PROVIDERS + ", which are only resolved at startup; specify the literal value, or move the setting to"
                + " the broker's configuration file");
    }
}
