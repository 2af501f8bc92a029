package dev.seedlog.base.config.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.base.config.SaslMechanism;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The SASL configuration of a listener. */
public final class SaslConfig {

    private final Map<SaslMechanism, Long> reauthenticationMs = new LinkedHashMap<>();
    private final Map<SaslMechanism, PluginConfig> plugins = new EnumMap<>(SaslMechanism.class);
    private final List<SaslMechanism> mechanisms;
    private final int largestMessageBytes;
    private final int failureDelayMs;
    private Map<String, String> users = Collections.emptyMap();
    private @Nullable TokenConfig tokens;
    private @Nullable KerberosNameRules kerberosNames;

    private SaslConfig(Config config, JaasFile file, String listener) {
        Config own = config.forListener(listener);
        for (String name : own.getList(BrokerConfigKeys.SASL_ENABLED_MECHANISMS)) {
            SaslMechanism mechanism = mechanism(config, file, listener, BrokerConfigKeys.SASL_ENABLED_MECHANISMS, name);
            enable(config, listener, mechanism, LoginModules.of(config, file, listener, mechanism));
        }
        if (reauthenticationMs.isEmpty()) {
            throw own.invalid(BrokerConfigKeys.SASL_ENABLED_MECHANISMS,
                    "listener " + listener + " needs at least one mechanism");
        }
        this.mechanisms = List.copyOf(reauthenticationMs.keySet());
        this.largestMessageBytes = own.getInt(BrokerConfigKeys.SASL_SERVER_MAX_RECEIVE_SIZE);
        this.failureDelayMs = own.getInt(BrokerConfigKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS);
    }

    /**
     * Reads the configuration of a listener.
     *
     * @throws ConfigException if clients could not authenticate
     */
    public static SaslConfig of(Config config, JaasFile file, String listener) {
        return new SaslConfig(config, file, listener);
    }

    private void enable(Config config, String listener, SaslMechanism mechanism, LoginModules modules) {
        Config own = config.forMechanism(listener, mechanism.mechanismName());
        reauthenticationMs.put(mechanism, own.getLong(BrokerConfigKeys.CONNECTIONS_MAX_REAUTH_MS));
        PluginConfig plugin = PluginConfig.sasl(PluginConfig.Kind.SASL_SERVER, config, listener, mechanism, modules);
        if (plugin != null) {
            plugins.put(mechanism, plugin);
        }
        if (mechanism == SaslMechanism.PLAIN) {
            users = Collections.unmodifiableMap(modules.merged(mechanism).users());
        } else if (mechanism == SaslMechanism.GSSAPI) {
            kerberosNames = new KerberosNameRules(own);
        } else if (mechanism == SaslMechanism.OAUTHBEARER && plugin == null) {
            tokens = TokenConfig.of(own, modules.merged(mechanism), listener);
        }
    }

    /**
     * The mechanism with this name.
     *
     * @throws ConfigException if it is not available
     */
    static SaslMechanism mechanism(Config config, JaasFile file, String listener, ConfigKey key, String name) {
        Config own = config.forListener(listener);
        String others = "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER";
        SaslMechanism mechanism = SaslMechanism.find(name).orElseThrow(
                () -> own.invalid(key,
                        "listener " + listener + " cannot use " + name + "; set it to GSSAPI, " + others));
        if (mechanism == SaslMechanism.GSSAPI
                && LoginModules.of(config, file, listener, mechanism).entriesFor(mechanism).isEmpty()) {
            throw own.invalid(key, "GSSAPI (Kerberos), which is the default, needs " + mechanism.loginModule() + " in "
                    + ListenerKey.PREFIX + listener.toLowerCase(Locale.ROOT) + ".gssapi.sasl.jaas.config or in the JAAS"
                    + " file; without Kerberos, use " + others);
        }
        return mechanism;
    }

    /** The enabled mechanisms that are run by a plugin. */
    public Map<SaslMechanism, PluginConfig> plugins() {
        return Collections.unmodifiableMap(plugins);
    }

    /** The rules that map Kerberos principals to user names; null without GSSAPI. */
    public @Nullable KerberosNameRules kerberosNames() {
        return kerberosNames;
    }

    /** The mechanisms that clients can use; at least one. */
    public List<SaslMechanism> mechanisms() {
        return mechanisms;
    }

    /** The passwords for PLAIN by user name, from {@code sasl.jaas.config} or the JAAS file. */
    public Map<String, String> users() {
        return users;
    }

    /** The rules that verify tokens; null without OAUTHBEARER, or with a custom callback handler. */
    public @Nullable TokenConfig tokens() {
        return tokens;
    }

    /** {@code connections.max.reauth.ms}: the time after which clients must re-authenticate; 0 for never. */
    public long reauthenticationMs(SaslMechanism mechanism) {
        return Math.max(0, requireNonNull(reauthenticationMs.get(mechanism)));
    }

    /** {@code sasl.server.max.receive.size}: the size limit of requests before authentication. */
    public int largestMessageBytes() {
        return largestMessageBytes;
    }

    /** {@code connection.failed.authentication.delay.ms}: the delay before reporting an authentication failure. */
    public int failureDelayMs() {
        return failureDelayMs;
    }
}
