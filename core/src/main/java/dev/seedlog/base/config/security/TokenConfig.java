package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.SaslMechanism;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings for validating OAUTHBEARER tokens.
 *
 * @param keys {@code sasl.oauthbearer.jwks.endpoint.url}: the address of the public keys
 * @param refreshMs {@code sasl.oauthbearer.jwks.endpoint.refresh.ms}
 * @param retryBackoffMs {@code sasl.oauthbearer.jwks.endpoint.retry.backoff.ms}
 * @param retryBackoffMaxMs {@code sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms}
 * @param issuer {@code sasl.oauthbearer.expected.issuer}; null accepts any issuer, which requires
 *     {@code sasl.oauthbearer.allow.unverified.issuer}
 * @param audience {@code sasl.oauthbearer.expected.audience}: a token must name one of these audiences, or no audience
 *     if the list is empty; null accepts any audience, which requires
 *     {@code sasl.oauthbearer.allow.unverified.audience}
 * @param clockSkewSeconds {@code sasl.oauthbearer.clock.skew.seconds}
 * @param claimNames the claims that describe the user
 */
public record TokenConfig(DocumentAddress keys, long refreshMs, long retryBackoffMs, long retryBackoffMaxMs,
        @Nullable String issuer, @Nullable List<String> audience,
        int clockSkewSeconds, ClaimNames claimNames) {

    /**
     * The names of the claims that describe the user.
     *
     * @param user {@code sasl.oauthbearer.sub.claim.name}
     * @param scope {@code sasl.oauthbearer.scope.claim.name}
     */
    public record ClaimNames(String user, String scope) {
    }

    /** Copies the audience. */
    public TokenConfig {
        audience = audience == null ? null : List.copyOf(audience);
    }

    /**
     * Reads the configuration.
     *
     * @param config the configuration of the mechanism on a listener
     * @param jaas its login module
     * @throws ConfigException if the address of the keys or the expected issuer is missing
     */
    static TokenConfig of(Config config, JaasEntry jaas, String listener) {
        String url = config.getNonEmptyString(BrokerConfigKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
        if (url == null) {
            throw new ConfigException("Missing required configuration "
                    + BrokerConfigKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL + ": the address of the keys that verify the"
                    + " tokens on listener " + listener + "; tokens without a signature are not accepted");
        }
        List<String> audience = config.getList(BrokerConfigKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE);
        boolean allowsAnyAudience =
                audience.isEmpty() && config.getBoolean(BrokerConfigKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE);
        return new TokenConfig(DocumentAddress.of(config, url, jaas),
                config.getLong(BrokerConfigKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS),
                config.getLong(BrokerConfigKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS),
                config.getLong(BrokerConfigKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS),
                expectedIssuer(config, listener),
                allowsAnyAudience ? null : audience,
                config.getInt(BrokerConfigKeys.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS),
                new ClaimNames(config.getRequiredString(BrokerConfigKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME),
                        config.getRequiredString(BrokerConfigKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME)));
    }

    /** An identity provider may sign the tokens of all its customers with the same keys. */
    private static @Nullable String expectedIssuer(Config config, String listener) {
        String issuer = config.getNonEmptyString(BrokerConfigKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER);
        if (issuer == null && !config.getBoolean(BrokerConfigKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER)) {
            throw new ConfigException("Missing required configuration "
                    + BrokerConfigKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER + " for OAUTHBEARER on listener " + listener
                    + ". To accept tokens from any issuer, set sasl.oauthbearer.allow.unverified.issuer=true");
        }
        return issuer;
    }

    /**
     * Checks the issuer of the listeners on which only the dynamic configuration enables OAUTHBEARER.
     *
     * @throws ConfigException if such a listener has neither an expected issuer nor a waiver
     */
    public static void requireDynamicIssuers(List<ListenerConfig> listeners, Config startup, Config current) {
        for (ListenerConfig listener : listeners) {
            String name = listener.name();
            if (listener.protocol().hasSasl() && !listener.controller() && usesBuiltInValidator(current, name)
                    && !usesBuiltInValidator(startup, name)) {
                expectedIssuer(current.forMechanism(name, SaslMechanism.OAUTHBEARER.mechanismName()), name);
            }
        }
    }

    private static boolean usesBuiltInValidator(Config config, String listener) {
        return config.forListener(listener).getList(BrokerConfigKeys.SASL_ENABLED_MECHANISMS)
                .contains(SaslMechanism.OAUTHBEARER.mechanismName())
                && !BuiltInClasses.isPlugin(PluginConfigKeys.SERVER_CALLBACK_HANDLER,
                        config.forMechanism(listener, SaslMechanism.OAUTHBEARER.mechanismName()));
    }

    /**
     * The warnings for a listener with SASL. Kafka 4.4 does not start in these cases, but earlier releases do. They do
     * not depend on the JAAS file, which may not have been read yet.
     */
    public static List<String> warnings(Config config, String listener) {
        String mechanism = SaslMechanism.OAUTHBEARER.mechanismName();
        if (!usesBuiltInValidator(config, listener)) {
            return List.of();
        }
        Config own = config.forMechanism(listener, mechanism);
        List<String> warnings = new ArrayList<>();
        if (own.getList(BrokerConfigKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE).isEmpty()
                && !own.getBoolean(BrokerConfigKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE)) {
            warnings.add("listener " + listener + " only accepts tokens without an audience; set "
                    + BrokerConfigKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE
                    + ", or sasl.oauthbearer.allow.unverified.audience=true");
        }
        return warnings;
    }
}
