package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import org.jspecify.annotations.Nullable;

/**
 * Where this node obtains the OAUTHBEARER token that it uses to authenticate to other nodes. As in Kafka, the source is
 * either a token file or an identity provider that issues tokens in exchange for a client id and secret (RFC 6749,
 * section 4.4).
 *
 * @param address {@code sasl.oauthbearer.token.endpoint.url}
 * @param clientId {@code sasl.oauthbearer.client.credentials.client.id}; null for a file
 * @param clientSecret {@code sasl.oauthbearer.client.credentials.client.secret}; null for a file
 * @param scope {@code sasl.oauthbearer.scope}; null for none
 * @param retryBackoffMs {@code sasl.login.retry.backoff.ms}
 * @param retryBackoffMaxMs {@code sasl.login.retry.backoff.max.ms}
 */
public record TokenEndpoint(DocumentAddress address, @Nullable String clientId, @Nullable String clientSecret,
        @Nullable String scope,
        long retryBackoffMs, long retryBackoffMaxMs) {

    private static final String FILE = "file:";

    /**
     * Reads the configuration. Options of {@code sasl.jaas.config} stand in for settings, as in older configurations.
     *
     * @param config the configuration of OAUTHBEARER on a listener
     * @throws ConfigException without an address, or without the credentials for an identity provider
     */
    static TokenEndpoint of(Config config, JaasEntry jaas, String listener) {
        String url = config.getNonEmptyString(BrokerConfigKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
        if (url == null) {
            throw new ConfigException("Missing required configuration "
                    + BrokerConfigKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL + ": the file or URL of the token that this"
                    + " node uses to authenticate to other nodes on listener " + listener);
        }
        DocumentAddress address = DocumentAddress.of(config, url, jaas);
        long retryBackoffMs = config.getLong(BrokerConfigKeys.SASL_LOGIN_RETRY_BACKOFF_MS);
        long retryBackoffMaxMs = config.getLong(BrokerConfigKeys.SASL_LOGIN_RETRY_BACKOFF_MAX_MS);
        if (url.startsWith(FILE)) {
            return new TokenEndpoint(address, null, null, null, retryBackoffMs, retryBackoffMaxMs);
        }
        ConfigKey id = BrokerConfigKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID;
        ConfigKey secret = BrokerConfigKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET;
        TokenEndpoint endpoint = new TokenEndpoint(address, either(config, id, jaas, "clientId"),
                either(config, secret, jaas, "clientSecret"),
                either(config, BrokerConfigKeys.SASL_OAUTHBEARER_SCOPE, jaas, "scope"), retryBackoffMs,
                retryBackoffMaxMs);
        if (endpoint.clientId == null || endpoint.clientSecret == null) {
            throw new ConfigException("Missing required configuration " + id + " or " + secret + ": " + url
                    + " requires client credentials to issue tokens; signed assertions are not supported");
        }
        return endpoint;
    }

    private static @Nullable String either(Config config, ConfigKey key, JaasEntry jaas, String option) {
        String set = config.getNonEmptyString(key);
        return set == null ? jaas.options().get(option) : set;
    }

    /** Whether the token is in a file. */
    public boolean isFile() {
        return address.url().startsWith(FILE);
    }

    /** Hides the secret. */
    @Override
    public String toString() {
        return address.url();
    }
}
