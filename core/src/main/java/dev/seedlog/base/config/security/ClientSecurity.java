package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.SecurityProtocol;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client's TLS settings and SASL credentials, read from properties in the format of Kafka's Java client.
 *
 * @param tls null without TLS
 * @param authentication null without SASL
 */
public record ClientSecurity(@Nullable TlsConfig tls, @Nullable SaslClientConfig authentication) {

    /** Neither TLS nor SASL. */
    public static final ClientSecurity NONE = new ClientSecurity(null, null);

    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String MECHANISMS = "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512";

    /**
     * Reads {@code security.protocol} and the keys that start with {@code ssl.} and {@code sasl.}.
     *
     * @param entries the client's properties by name
     * @throws ConfigException if the client could not connect with them
     */
    public static ClientSecurity of(Map<String, ConfigEntry> entries) {
        SecurityProtocol protocol = protocol(entries.get(PROTOCOL));
        // Clients and brokers have the same keys for TLS.
        Config tls = Config.of(entries.values().stream().filter(entry -> entry.name().startsWith("ssl.")).toList());
        return new ClientSecurity(protocol.hasTls() ? TlsConfig.of(tls) : null,
                protocol.hasSasl() ? authentication(entries) : null);
    }

    private static SecurityProtocol protocol(@Nullable ConfigEntry entry) {
        if (entry == null) {
            return SecurityProtocol.PLAINTEXT;
        }
        try {
            return SecurityProtocol.valueOf(entry.value().strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw invalid(entry, "it must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
        }
    }

    private static SaslClientConfig authentication(Map<String, ConfigEntry> entries) {
        ConfigEntry name = required(entries, MECHANISM, MECHANISMS);
        SaslMechanism mechanism = SaslMechanism.find(name.value().strip())
                .filter(found -> found != SaslMechanism.OAUTHBEARER)
                .orElseThrow(() -> invalid(name, "it must be " + MECHANISMS));
        String example = mechanism.loginModule() + " required username=\"NAME\" password=\"PASSWORD\";";
        ConfigEntry text = required(entries, BrokerConfigKeys.SASL_JAAS_CONFIG.name(), example);
        // The value contains a password, so no error repeats it.
        String invalid = text.source() + ": Invalid value for configuration " + text.name() + ": ";
        JaasEntry jaas;
        try {
            jaas = JaasEntry.parse(text.value());
        } catch (IllegalArgumentException e) {
            throw new ConfigException(invalid + e.getMessage());
        }
        if (jaas.username() == null || jaas.password() == null) {
            throw new ConfigException(invalid + "write " + example);
        }
        if (Boolean.parseBoolean(jaas.options().get("tokenauth"))) {
            throw new ConfigException(invalid + "this client does not authenticate with delegation tokens");
        }
        return new SaslClientConfig(mechanism, jaas.username(), jaas.password(), null);
    }

    private static ConfigEntry required(Map<String, ConfigEntry> entries, String key, String example) {
        ConfigEntry entry = entries.get(key);
        if (entry == null) {
            throw new ConfigException("Missing required configuration " + key + ": set it to " + example);
        }
        return entry;
    }

    private static ConfigException invalid(ConfigEntry entry, String why) {
        return new ConfigException(entry.source() + ": Invalid value '" + entry.value() + "' for configuration "
                + entry.name() + ": " + why);
    }
}
