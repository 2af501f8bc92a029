package dev.seedlog.wire.sasl;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.TokenEndpoint;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import java.util.function.Supplier;

/** The name and password, or the token, with which this node logs in to other nodes, as one shard uses them. */
public final class SaslCredentials {

    private final SaslMechanism mechanism;
    private final Supplier<SaslClient> logins;

    /**
     * Credentials for a mechanism with passwords.
     *
     * @param random must not be predictable
     */
    public SaslCredentials(SaslMechanism mechanism, String username, String password, RandomSource random) {
        SaltedPasswordCache salted = new SaltedPasswordCache(password);
        this.mechanism = mechanism;
        this.logins = switch (mechanism) {
            case PLAIN -> () -> new PlainClient(username, password);
            case SCRAM_SHA_256 -> () -> new ScramClient(ScramHash.SHA_256, username, salted, nonce(random));
            case SCRAM_SHA_512 -> () -> new ScramClient(ScramHash.SHA_512, username, salted, nonce(random));
            case OAUTHBEARER -> throw new IllegalArgumentException(mechanism.mechanismName() + " has no passwords");
        };
    }

    /** Credentials for OAUTHBEARER, which are read now and then. */
    public SaslCredentials(ShardEnv env, TokenEndpoint endpoint) {
        NodeToken token = new NodeToken(env, endpoint);
        this.mechanism = SaslMechanism.OAUTHBEARER;
        this.logins = () -> new TokenClient(token);
    }

    public String mechanismName() {
        return mechanism.mechanismName();
    }

    /** Starts a login. */
    public SaslClient start() {
        return logins.get();
    }

    /** A random text of 128 bits. */
    public static String nonce(RandomSource random) {
        return Long.toUnsignedString(random.nextLong(), Character.MAX_RADIX)
                + Long.toUnsignedString(random.nextLong(), Character.MAX_RADIX);
    }
}
