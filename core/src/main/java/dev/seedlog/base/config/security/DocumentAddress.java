package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The URL and connection settings for fetching a token or public keys from an OAuth identity provider.
 *
 * @param url an address with the scheme file, http or https
 * @param tls the trust store and key store for https; null for the JDK's defaults
 * @param connectTimeoutMs {@code sasl.login.connect.timeout.ms}; 0 for none
 * @param readTimeoutMs {@code sasl.login.read.timeout.ms}; 0 for none
 */
public record DocumentAddress(String url, @Nullable TlsConfig tls, int connectTimeoutMs, int readTimeoutMs) {

    private static final int DEFAULT_TIMEOUT_MS = 10_000;
    private static final String TLS = "ssl.";

    /** The options for TLS that restrict connections, but have no effect on those to an identity provider. */
    private static final List<String> IGNORED_RESTRICTIONS = List.of("ssl.cipher.suites", "ssl.enabled.protocols");

    /**
     * An address for which options of {@code sasl.jaas.config} name the certificates, as in Kafka. Settings of the
     * node's listeners do not apply.
     *
     * @param config the configuration of OAUTHBEARER on a listener
     * @throws ConfigException if the address, a timeout or an option for TLS is invalid
     */
    static DocumentAddress of(Config config, String url, JaasEntry jaas) {
        if (!url.matches("(?i)(file|https?):.+")) {
            throw new ConfigException("Invalid address '" + url + "' in the configuration of OAUTHBEARER: it must"
                    + " begin with https:, http: or file:");
        }
        List<ConfigEntry> options = new ArrayList<>();
        jaas.options().forEach((name, value) -> {
            if (name.startsWith(TLS)) {
                if (IGNORED_RESTRICTIONS.contains(name)) {
                    throw new ConfigException("Invalid configuration " + BrokerConfigKeys.SASL_JAAS_CONFIG
                            + ": the option " + name + " is not supported; remove it");
                }
                options.add(new ConfigEntry(name, value, BrokerConfigKeys.SASL_JAAS_CONFIG.name()));
            }
        });
        return new DocumentAddress(url, options.isEmpty() ? null : TlsConfig.of(Config.of(options)),
                timeoutMs(config, BrokerConfigKeys.SASL_LOGIN_CONNECT_TIMEOUT_MS),
                timeoutMs(config, BrokerConfigKeys.SASL_LOGIN_READ_TIMEOUT_MS));
    }

    private static int timeoutMs(Config config, ConfigKey key) {
        int timeoutMs = config.isSet(key) ? config.getInt(key) : DEFAULT_TIMEOUT_MS;
        if (timeoutMs < 0) {
            throw config.invalid(key, "it must not be negative");
        }
        return timeoutMs;
    }

    /** The address alone. */
    @Override
    public String toString() {
        return url;
    }
}
