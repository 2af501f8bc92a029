package dev.seedlog.wire.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.base.config.security.TokenEndpoint;
import dev.seedlog.env.PluginCaller;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.plugin.SaslPlugin;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that this node uses to authenticate to other nodes: a user name and password, a token, or a plugin.
 * An instance belongs to one shard.
 */
public final class SaslCredentials {

    private final SaslMechanism mechanism;
    private final Supplier<SaslClient> authentications;
    private final @Nullable NodeToken token;

    /**
     * Credentials for a mechanism with passwords.
     *
     * @param random must not be predictable
     */
    public SaslCredentials(SaslMechanism mechanism, String username, String password, RandomSource random) {
        SaltedPasswordCache salted = new SaltedPasswordCache(ScramPassword.of(password));
        this.mechanism = mechanism;
        this.token = null;
        this.authentications = switch (mechanism) {
            case PLAIN -> () -> new PlainClient(username, password);
            case SCRAM_SHA_256 -> () -> new ScramClient(ScramHash.SHA_256, username, salted, nonce(random));
            case SCRAM_SHA_512 -> () -> new ScramClient(ScramHash.SHA_512, username, salted, nonce(random));
            case OAUTHBEARER, GSSAPI ->
                    throw new IllegalArgumentException(mechanism.mechanismName() + " has no passwords");
        };
    }

    /** Credentials for OAUTHBEARER, which are read now and then. */
    public SaslCredentials(ShardEnv env, TokenEndpoint endpoint) {
        NodeToken current = new NodeToken(env, endpoint);
        this.token = current;
        this.mechanism = SaslMechanism.OAUTHBEARER;
        this.authentications = () -> new TokenClient(current);
    }

    private SaslCredentials(SaslMechanism mechanism, PluginCaller<SaslPlugin> plugin) {
        this.token = null;
        this.mechanism = mechanism;
        this.authentications = () -> new PluginSaslClient(plugin);
    }

    /** Creates the credentials from their configuration. */
    public static SaslCredentials of(ShardEnv env, SaslClientConfig authentication) {
        if (authentication.plugin() != null) {
            return new SaslCredentials(authentication.mechanism(),
                    new PluginCaller<>(env, authentication.plugin(), SaslPlugin.class));
        }
        return authentication.tokens() != null ? new SaslCredentials(env, authentication.tokens())
                : new SaslCredentials(authentication.mechanism(), requireNonNull(authentication.username()),
                        requireNonNull(authentication.password()), env.random().fork("login"));
    }

    /** Starts a single SCRAM authentication exchange. */
    public static SaslClient startScram(ScramHash hash, String username, ScramPassword password, RandomSource random) {
        return new ScramClient(hash, username, new SaltedPasswordCache(password), nonce(random));
    }

    /** Stops reading new tokens. */
    public void close() {
        if (token != null) {
            token.close();
        }
    }

    public String mechanismName() {
        return mechanism.mechanismName();
    }

    /** Starts an authentication exchange. */
    public SaslClient start() {
        return authentications.get();
    }

    /** A random text of 128 bits. */
    public static String nonce(RandomSource random) {
        return Long.toUnsignedString(random.nextLong(), Character.MAX_RADIX)
                + Long.toUnsignedString(random.nextLong(), Character.MAX_RADIX);
    }
}
