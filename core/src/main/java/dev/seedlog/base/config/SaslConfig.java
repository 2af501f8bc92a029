package dev.seedlog.base.config;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The SASL configuration of a listener. Kafka's login modules are only names here: no class is loaded, so settings that
 * name any other class are rejected.
 */
public final class SaslConfig {

    /** Kafka's classes for signed tokens of clients and of this node, under their names in different releases. */
    private static final List<String> TOKEN_HANDLERS = List.of(
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler");

    /** The beginnings of options that Kafka's login modules know and this node does not support, with the reasons. */
    private static final List<Map.Entry<String, String>> REJECTED_OPTIONS = List.of(
            Map.entry("unsecured", "tokens without a signature are not accepted"),
            Map.entry("extension_", "this node sends no SASL extensions"),
            Map.entry("tokenauth", "this node does not log in with delegation tokens"));

    private static final List<ConfigKey> CLASSES = List.of(
            ConfigDefinition.BROKER.key("sasl.login.callback.handler.class"),
            ConfigDefinition.BROKER.key("sasl.server.callback.handler.class"));

    private final List<SaslMechanism> mechanisms;
    private final Map<SaslMechanism, JaasEntry> logins;
    private final Map<SaslMechanism, Long> reauthenticationMs;
    private final @Nullable TokenConfig tokens;
    private final int largestMessageBytes;
    private final int failureDelayMs;

    private SaslConfig(List<SaslMechanism> mechanisms, Map<SaslMechanism, JaasEntry> logins,
            Map<SaslMechanism, Long> reauthenticationMs, @Nullable TokenConfig tokens, Config listener) {
        this.mechanisms = List.copyOf(mechanisms);
        this.logins = Collections.unmodifiableMap(logins);
        this.reauthenticationMs = Collections.unmodifiableMap(reauthenticationMs);
        this.tokens = tokens;
        this.largestMessageBytes = listener.getInt(BrokerConfigKeys.SASL_SERVER_MAX_RECEIVE_SIZE);
        this.failureDelayMs = listener.getInt(BrokerConfigKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS);
    }

    /**
     * Reads the configuration of a listener.
     *
     * @throws ConfigException if clients could not log in, or a setting names a class
     */
    static SaslConfig of(Config config, ListenerConfig listener) {
        Config own = config.forListener(listener.name());
        List<SaslMechanism> mechanisms = new ArrayList<>();
        Map<SaslMechanism, JaasEntry> logins = new EnumMap<>(SaslMechanism.class);
        Map<SaslMechanism, Long> reauthenticationMs = new EnumMap<>(SaslMechanism.class);
        TokenConfig tokens = null;
        for (String name : own.getList(BrokerConfigKeys.SASL_ENABLED_MECHANISMS)) {
            SaslMechanism mechanism = mechanism(own, BrokerConfigKeys.SASL_ENABLED_MECHANISMS, name, listener.name(),
                    listener.controller());
            Config ofMechanism = config.forMechanism(listener.name(), name);
            mechanisms.add(mechanism);
            logins.put(mechanism, login(config, ofMechanism, listener.name(), mechanism));
            reauthenticationMs.put(mechanism, ofMechanism.getLong(BrokerConfigKeys.CONNECTIONS_MAX_REAUTH_MS));
            if (mechanism == SaslMechanism.OAUTHBEARER) {
                tokens = TokenConfig.of(ofMechanism, logins.get(mechanism), listener.name());
            }
        }
        if (mechanisms.isEmpty()) {
            throw own.invalid(BrokerConfigKeys.SASL_ENABLED_MECHANISMS, "listener " + listener.name() + " needs one");
        }
        return new SaslConfig(mechanisms, logins, reauthenticationMs, tokens, own);
    }

    /**
     * The mechanism with this name.
     *
     * @throws ConfigException if it is not available
     */
    static SaslMechanism mechanism(Config config, ConfigKey key, String name, String listener, boolean ofControllers) {
        if (ofControllers && name.startsWith("SCRAM")) {
            throw config.invalid(key, "the controller listener " + listener + " cannot use " + name + ", because its"
                    + " credentials are in the metadata log, which nodes can only read after they have logged in; use"
                    + " PLAIN, OAUTHBEARER or TLS certificates");
        }
        return SaslMechanism.find(name).orElseThrow(() -> config.invalid(key, "listener " + listener
                + " cannot use " + name + (name.equals("GSSAPI") ? " (Kerberos), which is the default" : "")
                + "; set it to PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER"));
    }

    /**
     * The entry of {@code sasl.jaas.config} for a mechanism of a listener; without options if it is not set and only
     * PLAIN needs it.
     */
    static JaasEntry login(Config config, Config ofMechanism, String listener, SaslMechanism mechanism) {
        for (ConfigKey key : CLASSES) {
            String name = ofMechanism.getString(key);
            if (name != null && !(mechanism == SaslMechanism.OAUTHBEARER && TOKEN_HANDLERS.contains(name))) {
                throw ofMechanism.invalid(key, "no class is loaded for SASL; remove the setting");
            }
        }
        ConfigKey key = BrokerConfigKeys.SASL_JAAS_CONFIG;
        String text = ofMechanism.getString(key);
        JaasEntry none = new JaasEntry(mechanism.loginModule(), Collections.emptyMap());
        if (text == null) {
            if (mechanism != SaslMechanism.PLAIN) {
                return none;
            }
            throw new ConfigException("Missing required configuration " + ListenerKey.PREFIX
                    + listener.toLowerCase(Locale.ROOT) + "." + mechanism.mechanismName().toLowerCase(Locale.ROOT) + "."
                    + key + ": the users of listener " + listener + ", as " + mechanism.loginModule()
                    + " required user_NAME=\"PASSWORD\";. Files of java.security.auth.login.config are not read");
        }
        JaasEntry entry;
        try {
            entry = JaasEntry.parse(text);
        } catch (IllegalArgumentException e) {
            throw ofMechanism.invalid(key, String.valueOf(e.getMessage()));
        }
        if (entry.module().equals(mechanism.loginModule())) {
            for (String option : entry.options().keySet()) {
                for (Map.Entry<String, String> rejected : REJECTED_OPTIONS) {
                    if (option.startsWith(rejected.getKey())) {
                        throw ofMechanism.invalid(key, rejected.getValue() + "; remove the option " + option);
                    }
                }
            }
            return entry;
        }
        if (mechanism != SaslMechanism.PLAIN && text.equals(config.getString(key))) {
            // The value for all mechanisms is for another one.
            return none;
        }
        throw ofMechanism.invalid(key, "the login module for " + mechanism.mechanismName() + " must be "
                + mechanism.loginModule() + ", not " + entry.module());
    }

    /** The mechanisms that clients can use; at least one. */
    public List<SaslMechanism> mechanisms() {
        return mechanisms;
    }

    /** The entry of {@code sasl.jaas.config} for an enabled mechanism. */
    public JaasEntry login(SaslMechanism mechanism) {
        return requireNonNull(logins.get(mechanism));
    }

    /** The rules that verify tokens; null without OAUTHBEARER. */
    public @Nullable TokenConfig tokens() {
        return tokens;
    }

    /** {@code connections.max.reauth.ms}: the time after which clients must log in again; 0 for never. */
    public long reauthenticationMs(SaslMechanism mechanism) {
        return Math.max(0, requireNonNull(reauthenticationMs.get(mechanism)));
    }

    /** {@code sasl.server.max.receive.size}: the size limit of requests before the login. */
    public int largestMessageBytes() {
        return largestMessageBytes;
    }

    /** {@code connection.failed.authentication.delay.ms}: the delay before the response to a failed login. */
    public int failureDelayMs() {
        return failureDelayMs;
    }
}
