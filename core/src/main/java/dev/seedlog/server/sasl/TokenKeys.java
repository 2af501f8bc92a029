package dev.seedlog.server.sasl;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.security.TokenConfig;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.util.List;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the public keys for verifying OAuth tokens, fetched from {@code sasl.oauthbearer.jwks.endpoint.url} (RFC
 * 7517). The keys are refreshed periodically, and when a token refers to an unknown key. The cached keys remain in use
 * while the endpoint is unavailable.
 */
final class TokenKeys implements VerificationKeyResolver, DocumentHandler {

    private static final Logger LOG = LoggerFactory.getLogger(TokenKeys.class);
    /** Tokens with unknown keys cause at most one request in this time. */
    private static final long SHORTEST_REFRESH_NANOS = Nanos.ofSeconds(10);

    private final ShardEnv env;
    private final TokenConfig config;
    private final Timer refresh;
    private @Nullable List<JsonWebKey> keys;
    private long retryMs;
    private long readNanos;
    private boolean reading;
    private boolean closed;

    /** Starts to read the keys. */
    TokenKeys(ShardEnv env, TokenConfig config) {
        this.env = env;
        this.config = config;
        this.refresh = env.timers().create("keys of tokens", this::read);
        this.retryMs = config.retryBackoffMs();
        read();
    }

    /** Whether the keys were read at least once. */
    boolean areKnown() {
        return keys != null;
    }

    /** Stops reading the keys. */
    void close() {
        closed = true;
    }

    private void read() {
        if (!reading && !closed) {
            reading = true;
            readNanos = env.clock().nanoTime();
            env.network().read(config.keys(), this);
        }
    }

    @Override
    public void onDocument(byte[] content) {
        List<JsonWebKey> read;
        try {
            read = new JsonWebKeySet(new String(content, StandardCharsets.UTF_8)).getJsonWebKeys();
        } catch (JoseException | ClassCastException e) {
            // The library does not check the types of all members.
            onFailure(config.keys() + " has no JSON Web Key Set: " + e.getMessage());
            return;
        }
        if (keys == null || keys.size() != read.size()) {
            LOG.info("Read {} token verification keys from {}", read.size(), config.keys());
        }
        keys = read;
        reading = false;
        retryMs = config.retryBackoffMs();
        // The keys are read again after sasl.oauthbearer.jwks.endpoint.refresh.ms.
        refresh.startIn(Nanos.ofMillis(config.refreshMs()));
    }

    @Override
    public void onFailure(String reason) {
        LOG.error("Failed to read the token verification keys; {}: {}",
                keys == null ? "no client can authenticate with a token" : "the previous keys remain in use", reason);
        reading = false;
        refresh.startIn(Nanos.ofMillis(retryMs));
        // The pause doubles from sasl.oauthbearer.jwks.endpoint.retry.backoff.ms to
        // sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms.
        retryMs = Math.min(2 * retryMs, config.retryBackoffMaxMs());
    }

    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        try {
            return new JwksVerificationKeyResolver(keys).resolveKey(token, nesting);
        } catch (UnresolvableKeyException e) {
            if (env.clock().nanoTime() - readNanos >= SHORTEST_REFRESH_NANOS) {
                read();
            }
            throw e;
        }
    }
}
