package dev.seedlog.wire.sasl;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Computes delegation token passwords (KIP-48). A password is the HMAC of the token id. All nodes have the same secret
 * key and can compute the passwords, so the metadata log does not store them.
 */
public final class DelegationTokenKey {

    private final byte[] key;

    private DelegationTokenKey(byte[] key) {
        this.key = key;
    }

    /** The key in {@code delegation.token.secret.key}; null if it is not set, which disables delegation tokens. */
    public static @Nullable DelegationTokenKey of(Config config) {
        String secret = config.getString(BrokerConfigKeys.DELEGATION_TOKEN_SECRET_KEY);
        return secret == null || secret.isEmpty() ? null
                : new DelegationTokenKey(secret.getBytes(StandardCharsets.UTF_8));
    }

    /** The HMAC of a token's id. */
    public byte[] hmacOf(String tokenId) {
        return ScramHash.SHA_512.hmac(key, tokenId);
    }
}
