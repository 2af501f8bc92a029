package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.SecurityProtocol;
import java.util.List;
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
    private static final String MECHANISMS = "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or GSSAPI";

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
        SaslMechanism mechanism = mechanism(entries);
        if (mechanism == SaslMechanism.GSSAPI) {
            return kerberos(entries);
        }
        String example = mechanism.loginModule() + " required username=\"NAME\" password=\"PASSWORD\";";
        ConfigEntry text = required(entries, BrokerConfigKeys.SASL_JAAS_CONFIG.name(), example);
        JaasEntry jaas = parse(text);
        if (jaas.username() == null || jaas.password() == null) {
            throw invalidJaas(text, "write " + example);
        }
        if (Boolean.parseBoolean(jaas.options().get("tokenauth"))) {
            throw invalidJaas(text, "this client does not authenticate with delegation tokens");
        }
        return new SaslClientConfig(mechanism, jaas.username(), jaas.password(), null, null);
    }

    /** Kafka's default, GSSAPI, is only assumed if other properties refer to Kerberos. */
    private static SaslMechanism mechanism(Map<String, ConfigEntry> entries) {
        if (!entries.containsKey(MECHANISM) && entries.values().stream().anyMatch(entry -> isKerberosSetting(entry)
                || entry.value().contains(SaslMechanism.GSSAPI.loginModule()))) {
            return SaslMechanism.GSSAPI;
        }
        ConfigEntry name = required(entries, MECHANISM, MECHANISMS);
        return SaslMechanism.find(name.value().strip()).filter(found -> found != SaslMechanism.OAUTHBEARER)
                .orElseThrow(() -> invalid(name, "it must be " + MECHANISMS));
    }

    private static boolean isKerberosSetting(ConfigEntry entry) {
        return entry.name().startsWith("sasl.kerberos.");
    }

    /** Without {@code sasl.jaas.config}, the Kerberos client falls back to the JAAS file or the ticket cache. */
    private static SaslClientConfig kerberos(Map<String, ConfigEntry> entries) {
        ConfigEntry text = entries.get(BrokerConfigKeys.SASL_JAAS_CONFIG.name());
        List<JaasEntry> modules = text == null ? List.of() : List.of(parse(text));
        if (text != null && !modules.get(0).module().equals(SaslMechanism.GSSAPI.loginModule())) {
            throw invalidJaas(text, "GSSAPI needs " + SaslMechanism.GSSAPI.loginModule());
        }
        return SaslClientConfig.of(new PluginConfig(PluginConfig.Kind.SASL_CLIENT, "", SaslMechanism.GSSAPI, modules,
                Config.of(entries.values().stream().filter(ClientSecurity::isKerberosSetting).toList())));
    }

    private static JaasEntry parse(ConfigEntry text) {
        try {
            return JaasEntry.parse(text.value());
        } catch (IllegalArgumentException e) {
            throw invalidJaas(text, String.valueOf(e.getMessage()));
        }
    }

    /** The value contains a password, so the error does not repeat it. */
    private static ConfigException invalidJaas(ConfigEntry text, String why) {
        return new ConfigException(text.source() + ": Invalid value for configuration " + text.name() + ": " + why);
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
