package dev.seedlog.base.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parsed name of a setting that overrides a broker config for one listener: {@code listener.name.NAME.KEY}, or
 * {@code listener.name.NAME.MECHANISM.KEY} for one SASL mechanism.
 *
 * @param listener the name of the listener as written; as in Kafka, only lower case has an effect
 * @param mechanism the SASL mechanism in lower case; null if the value applies to all mechanisms
 * @param key the overridden key
 */
public record ListenerKey(String listener, @Nullable String mechanism, ConfigKey key) {

    /** The prefix of all listener overrides. */
    public static final String PREFIX = "listener.name.";

    /** The keys that a listener can override, besides the keys that start with "ssl." or "sasl.". */
    private static final List<String> OF_LISTENERS = List.of("connections.max.reauth.ms", "max.connections",
            "max.connection.creation.rate", "principal.builder.class");

    /** The prefixes of the keys that a SASL mechanism of a listener can override. */
    private static final List<String> OF_MECHANISMS = List.of("connections.max.reauth.ms", "sasl.client.callback.",
            "sasl.jaas.config", "sasl.kerberos.", "sasl.login.", "sasl.oauthbearer.", "sasl.server.callback.");

    /** Parses a name; empty if it does not have this form or the key is unknown. */
    public static Optional<ListenerKey> parse(String name) {
        int listenerEnd = name.startsWith(PREFIX) ? name.indexOf('.', PREFIX.length()) : -1;
        if (listenerEnd < 0) {
            return Optional.empty();
        }
        String listener = name.substring(PREFIX.length(), listenerEnd);
        String rest = name.substring(listenerEnd + 1);
        return ConfigDefinition.BROKER.find(rest).map(key -> new ListenerKey(listener, null, key))
                .or(() -> ConfigDefinition.BROKER.find(rest.substring(rest.indexOf('.') + 1))
                        .map(key -> new ListenerKey(listener, rest.substring(0, rest.indexOf('.')), key)));
    }

    /** The reason why no listener of any node follows this override, and what to write instead. */
    public Optional<String> whyIgnored() {
        String lowerCase = listener.toLowerCase(Locale.ROOT);
        if (!listener.equals(lowerCase)) {
            return Optional.of("the listener name must be lowercase");
        }
        if (mechanism != null && !mechanism.equals(mechanism.toLowerCase(Locale.ROOT))) {
            return Optional.of("the SASL mechanism must be lowercase");
        }
        if (mechanism != null && !hasEffect()) {
            return Optional.of("SASL mechanism '" + mechanism + "' does not support this setting; set " + PREFIX
                    + listener + "." + key);
        }
        return Optional.empty();
    }

    /**
     * The reason why this node does not follow this override.
     *
     * @param listeners the names of all listeners in upper case
     */
    public Optional<String> whyIgnored(Set<String> listeners) {
        String name = ListenerParser.upper(listener);
        return listeners.contains(name) ? whyIgnored()
                : Optional.of("there is no listener " + name + "; the listeners are " + String.join(", ", listeners));
    }

    /** Whether the override has an effect if the key is implemented and the listener exists. */
    public boolean hasEffect() {
        if (mechanism == null) {
            return key.name().startsWith("ssl.") || key.name().startsWith("sasl.")
                    || OF_LISTENERS.contains(key.name());
        }
        return Arrays.stream(SaslMechanism.values()).anyMatch(known -> hasMechanism(known.mechanismName()))
                && OF_MECHANISMS.stream().anyMatch(key.name()::startsWith);
    }

    /** Whether this overrides the key for the listener and the mechanism, which is null for the listener as such. */
    boolean isFor(String listenerName, @Nullable String mechanismName) {
        return listener.equals(listenerName.toLowerCase(Locale.ROOT))
                && (mechanismName == null ? mechanism == null : hasMechanism(mechanismName));
    }

    /** As in Kafka, only the lowercase name has an effect, so a policy needs to check only that spelling. */
    private boolean hasMechanism(String mechanismName) {
        return mechanismName.toLowerCase(Locale.ROOT).equals(mechanism);
    }
}
