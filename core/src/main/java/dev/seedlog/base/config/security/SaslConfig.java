package dev.seedlog.base.config.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The SASL configuration of a listener. */
public final class SaslConfig {

    private final List<SaslMechanism> mechanisms;
    private final Map<SaslMechanism, Long> reauthenticationMs;
    private final Map<String, String> users;
    private final @Nullable TokenConfig tokens;
    private final int largestMessageBytes;
    private final int failureDelayMs;

    private SaslConfig(Map<SaslMechanism, Long> reauthenticationMs, Map<String, String> users,
            @Nullable TokenConfig tokens, Config listener) {
        this.mechanisms = List.copyOf(reauthenticationMs.keySet());
        this.reauthenticationMs = reauthenticationMs;
        this.users = Collections.unmodifiableMap(users);
        this.tokens = tokens;
        this.largestMessageBytes = listener.getInt(BrokerConfigKeys.SASL_SERVER_MAX_RECEIVE_SIZE);
        this.failureDelayMs = listener.getInt(BrokerConfigKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS);
    }

    /**
     * Reads the configuration of a listener.
     *
     * @throws ConfigException if clients could not authenticate
     */
    public static SaslConfig of(Config config, JaasFile file, String listener) {
        Config own = config.forListener(listener);
        Map<SaslMechanism, Long> reauthenticationMs = new LinkedHashMap<>();
        Map<String, String> users = new LinkedHashMap<>();
        TokenConfig tokens = null;
        for (String name : own.getList(BrokerConfigKeys.SASL_ENABLED_MECHANISMS)) {
            SaslMechanism mechanism = mechanism(own, BrokerConfigKeys.SASL_ENABLED_MECHANISMS, name, listener);
            Config ofMechanism = config.forMechanism(listener, name);
            JaasEntry module = LoginModules.of(config, file, listener, mechanism).merged(mechanism);
            reauthenticationMs.put(mechanism, ofMechanism.getLong(BrokerConfigKeys.CONNECTIONS_MAX_REAUTH_MS));
            if (mechanism == SaslMechanism.PLAIN) {
                users = module.users();
            } else if (mechanism == SaslMechanism.OAUTHBEARER) {
                tokens = TokenConfig.of(ofMechanism, module, listener);
            }
        }
        if (reauthenticationMs.isEmpty()) {
            throw own.invalid(BrokerConfigKeys.SASL_ENABLED_MECHANISMS,
                    "listener " + listener + " needs at least one mechanism");
        }
        return new SaslConfig(reauthenticationMs, users, tokens, own);
    }

    /**
     * The mechanism with this name.
     *
     * @throws ConfigException if it is not available
     */
    static SaslMechanism mechanism(Config config, ConfigKey key, String name, String listener) {
        return SaslMechanism.find(name).orElseThrow(() -> config.invalid(key, "listener " + listener
                + " cannot use " + name + (name.equals("GSSAPI") ? " (Kerberos), which is the default" : "")
                + "; set it to PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER"));
    }

    /** The mechanisms that clients can use; at least one. */
    public List<SaslMechanism> mechanisms() {
        return mechanisms;
    }

    /** The passwords for PLAIN by user name, from {@code sasl.jaas.config} or the JAAS file. */
    public Map<String, String> users() {
        return users;
    }

    /** The rules that verify tokens; null without OAUTHBEARER. */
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
