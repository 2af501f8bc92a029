package dev.seedlog.base.config.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects settings that name a custom plugin class, such as a SASL callback handler, a topic creation policy or a quota
 * callback. The standard Kafka classes listed here are not plugins, because Seedlog implements their behavior itself.
 */
public final class BuiltInClasses {

    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final Map<String, List<String>> BY_KEY = new TreeMap<>();

    static {
        add("alter.config.policy.class.name");
        add("client.quota.callback.class");
        add("create.topic.policy.class.name");
        add("principal.builder.class", "authenticator.DefaultKafkaPrincipalBuilder");
        add("sasl.client.callback.handler.class", "authenticator.SaslClientCallbackHandler",
                "kerberos.KerberosClientCallbackHandler",
                "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler");
        // The package "secured" is that of Kafka 3.
        add("sasl.login.callback.handler.class", "oauthbearer.OAuthBearerLoginCallbackHandler",
                "oauthbearer.secured.OAuthBearerLoginCallbackHandler",
                "authenticator.AbstractLogin$DefaultLoginCallbackHandler");
        add("sasl.login.class", "authenticator.DefaultLogin", "kerberos.KerberosLogin",
                "oauthbearer.internals.OAuthBearerRefreshingLogin");
        add("sasl.oauthbearer.jwt.retriever.class", "oauthbearer.DefaultJwtRetriever",
                "oauthbearer.ClientCredentialsJwtRetriever", "oauthbearer.FileJwtRetriever");
        add("sasl.oauthbearer.jwt.validator.class", "oauthbearer.DefaultJwtValidator",
                "oauthbearer.BrokerJwtValidator");
        add("sasl.server.callback.handler.class", "oauthbearer.OAuthBearerValidatorCallbackHandler",
                "oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
                "plain.internals.PlainServerCallbackHandler", "authenticator.SaslServerCallbackHandler");
        add("security.providers");
        add("ssl.engine.factory.class", "ssl.DefaultSslEngineFactory", "ssl.CommonNameLoggingSslEngineFactory");
    }

    private BuiltInClasses() {
    }

    private static void add(String key, String... classes) {
        BY_KEY.put(key, Arrays.stream(classes).map(SECURITY::concat).toList());
    }

    /** Whether a configuration sets a key to a custom class. */
    static boolean isPlugin(ConfigKey key, Config config) {
        return config.isSet(key) && isPlugin(key, config.getRequiredString(key));
    }

    /** Whether an entry, which may have a listener prefix, names a custom class. */
    public static boolean isPlugin(ConfigEntry entry) {
        ConfigKey key = Config.keyOf(entry).orElse(null);
        return key != null && isPlugin(key, entry.value());
    }

    private static boolean isPlugin(ConfigKey key, String value) {
        List<String> builtIn = BY_KEY.get(key.name());
        return builtIn != null && !value.trim().isEmpty() && !builtIn.contains(value.trim());
    }
}
