package dev.seedlog.base.config.node;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects settings that are meant to restrict clients but would have no effect, because ignoring such a setting would
 * allow what the operator meant to forbid. Other ineffective settings only produce a warning, because Kafka also
 * accepts them at startup.
 */
public final class EnforcedSettings {

    /** The prefixes of the keys that can make a listener stricter than the node-wide configuration. */
    private static final List<String> RESTRICTIONS = List.of("connections.max.reauth.ms", "max.connection",
            "sasl.enabled.mechanisms", "sasl.oauthbearer.expected.", "ssl.cipher.suites", "ssl.client.auth",
            "ssl.enabled.protocols", "ssl.truststore.certificates", "ssl.truststore.location");

    private EnforcedSettings() {
    }

    /**
     * Rejects the name of a plugin, and a restriction in an override that no listener of any node would follow.
     *
     * @throws ConfigException with the name of the setting
     */
    public static void requireEffect(ConfigEntry entry) {
        Optional<ListenerKey> override = ListenerKey.parse(entry.name());
        if (override.map(ListenerKey::key).or(() -> ConfigDefinition.BROKER.find(entry.name()))
                .filter(key -> BuiltInClasses.isPlugin(key, entry.value())).isPresent()) {
            throw new ConfigException(entry.source() + ": Unsupported value '" + entry.value() + "' for configuration "
                    + entry.name() + ": plugins are not loaded; remove the setting");
        }
        override.flatMap(ListenerKey::whyIgnored).ifPresent(why -> rejectRestriction(entry, why));
    }

    /**
     * Also rejects a restriction for a listener that does not exist.
     *
     * @param listeners the names of all listeners in upper case
     */
    static void requireEffect(ConfigEntry entry, Set<String> listeners) {
        requireEffect(entry);
        ListenerKey.parse(entry.name()).flatMap(override -> override.whyIgnored(listeners))
                .ifPresent(why -> rejectRestriction(entry, why));
    }

    private static void rejectRestriction(ConfigEntry entry, String why) {
        ConfigKey key = ListenerKey.parse(entry.name()).orElseThrow().key();
        if (RESTRICTIONS.stream().anyMatch(key.name()::startsWith) && !key.isDefault(entry.value())) {
            throw new ConfigException(entry.source() + ": Invalid configuration name " + entry.name() + ": " + why);
        }
    }
}
