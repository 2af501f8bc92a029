package dev.seedlog.server.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.SaslConfig;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a listener's SASL configuration and creates the authentication exchanges for its clients. */
public final class SaslListener {

    private final ShardEnv env;
    private final ScramCredentials credentials;
    private final RandomSource random;
    private SaslConfig config;
    private @Nullable TokenVerifier tokens;

    SaslListener(SaslConfig config, ScramCredentials credentials, ShardEnv env, RandomSource random) {
        this.env = env;
        this.config = config;
        this.credentials = credentials;
        this.random = random;
        this.tokens = config.tokens() == null ? null : new TokenVerifier(env, config.tokens());
    }

    /** Applies a new configuration to all future authentications, including on existing connections. */
    void configure(SaslConfig next) {
        if (!Objects.equals(next.tokens(), config.tokens())) {
            if (tokens != null) {
                tokens.close();
            }
            tokens = next.tokens() == null ? null : new TokenVerifier(env, next.tokens());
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
        return mechanism != SaslMechanism.OAUTHBEARER || requireNonNull(tokens).isReady();
    }

    /** Whether a delegation token was neither revoked nor has expired. */
    public boolean isValidDelegationToken(String tokenId) {
        return credentials.validToken(tokenId) != null;
    }

    /** Starts an authentication exchange with one of the listener's mechanisms. */
    public SaslExchange start(SaslMechanism mechanism) {
        return switch (mechanism) {
            case PLAIN -> new PlainExchange(config.users());
            case SCRAM_SHA_256 -> new ScramExchange(ScramHash.SHA_256, credentials, SaslCredentials.nonce(random));
            case SCRAM_SHA_512 -> new ScramExchange(ScramHash.SHA_512, credentials, SaslCredentials.nonce(random));
            case OAUTHBEARER -> new TokenExchange(requireNonNull(tokens));
        };
    }
}
