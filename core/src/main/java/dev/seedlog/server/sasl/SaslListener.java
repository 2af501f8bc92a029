package dev.seedlog.server.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.SaslConfig;
import dev.seedlog.env.PluginCaller;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a listener's SASL configuration and creates the authentication exchanges for its clients. */
public final class SaslListener {

    private final ShardEnv env;
    private final ScramCredentials credentials;
    private final RandomSource random;
    private final Map<SaslMechanism, PluginCaller<SaslPlugin>> plugins = new EnumMap<>(SaslMechanism.class);
    private SaslConfig config;
    private @Nullable TokenVerifier tokens;

    SaslListener(SaslConfig config, ScramCredentials credentials, ShardEnv env, RandomSource random) {
        this.env = env;
        this.config = config;
        this.credentials = credentials;
        this.random = random;
        this.tokens = verifierOf(config);
    }

    private @Nullable TokenVerifier verifierOf(SaslConfig sasl) {
        return sasl.tokens() == null ? null : new TokenVerifier(env, sasl.tokens());
    }

    /** Applies a new configuration to all future authentications, including on existing connections. */
    void configure(SaslConfig next) {
        if (!Objects.equals(next.tokens(), config.tokens())) {
            if (tokens != null) {
                tokens.close();
            }
            tokens = verifierOf(next);
        }
        config = next;
    }

    /** The current configuration. */
    public SaslConfig config() {
        return config;
    }

    /** The names of the mechanisms that clients can use. */
    public List<String> mechanismNames() {
        return config.mechanisms().stream().map(SaslMechanism::mechanismName).toList();
    }

    /** Whether clients can use a mechanism yet. Tokens cannot be verified before the keys were read. */
    public boolean isReady(SaslMechanism mechanism) {
        return mechanism != SaslMechanism.OAUTHBEARER || tokens == null || tokens.isReady();
    }

    /** Whether a delegation token was neither revoked nor has expired. */
    public boolean isValidDelegationToken(String tokenId) {
        return credentials.validToken(tokenId) != null;
    }

    /**
     * Starts an authentication exchange with one of the listener's mechanisms.
     *
     * @param serverHost the local address of the connection
     * @param hasPrincipalBuilder whether a custom principal builder replaces the Kerberos name mapping rules
     */
    public SaslExchange start(SaslMechanism mechanism, String serverHost, boolean hasPrincipalBuilder) {
        PluginConfig plugin = config.plugins().get(mechanism);
        if (plugin != null) {
            return new PluginExchange(
                    plugins.computeIfAbsent(mechanism, unused -> new PluginCaller<>(env, plugin, SaslPlugin.class)),
                    mechanism, serverHost,
                    mechanism == SaslMechanism.GSSAPI && !hasPrincipalBuilder ? config.kerberosNames() : null);
        }
        return switch (mechanism) {
            case PLAIN -> new PlainExchange(config.users());
            case SCRAM_SHA_256 -> new ScramExchange(ScramHash.SHA_256, credentials, SaslCredentials.nonce(random));
            case SCRAM_SHA_512 -> new ScramExchange(ScramHash.SHA_512, credentials, SaslCredentials.nonce(random));
            case OAUTHBEARER -> new TokenExchange(requireNonNull(tokens));
            case GSSAPI -> throw new IllegalStateException("Kerberos always runs as a plugin");
        };
    }
}
