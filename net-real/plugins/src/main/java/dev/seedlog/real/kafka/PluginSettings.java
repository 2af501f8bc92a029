package dev.seedlog.real.kafka;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.real.plugin.JaasModules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** Converts a node's configuration to the forms in which Kafka passes it to plugins. */
final class PluginSettings {

    private PluginSettings() {
    }

    /** The settings as they were written, including unknown names. Policies receive this form. */
    static Map<String, Object> originals(PluginConfig config) {
        Map<String, Object> values = new HashMap<>();
        config.settings().unknownEntries().forEach(entry -> values.put(entry.name(), entry.value()));
        config.settings().entries().forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    /** The originals, with parsed values and defaults for all broker settings. Security plugins receive this form. */
    static Map<String, Object> parsed(PluginConfig config) {
        Map<String, Object> values = originals(config);
        for (ConfigKey key : ConfigDefinition.BROKER.keys()) {
            Object value = config.settings().value(key);
            values.put(key.name(), !(value instanceof String text) ? value : switch (key.type()) {
                case PASSWORD -> new Password(text);
                case CLASS -> classOrNull(text);
                default -> text;
            });
        }
        return values;
    }

    /** Some default classes are not in kafka-clients, or not in the user's version of it. */
    private static @Nullable Class<?> classOrNull(String name) {
        try {
            return Class.forName(name, false, PluginSettings.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }

    /** The login modules. Handlers expect at least one, although Seedlog does not require it. */
    static JaasModules modules(PluginConfig config) {
        return new JaasModules(!config.modules().isEmpty() ? config.modules()
                : List.of(new JaasEntry(requireNonNull(config.mechanism()).loginModule(), Map.of())));
    }
}
