package dev.seedlog.controller.call;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.wire.sasl.DelegationTokenKey;
import org.jspecify.annotations.Nullable;

/**
 * The delegation token settings.
 *
 * @param key computes the HMACs of tokens; null if delegation tokens are disabled
 * @param maxLifetimeMs {@code delegation.token.max.lifetime.ms}
 * @param expiryTimeMs {@code delegation.token.expiry.time.ms}
 * @param checkIntervalNanos {@code delegation.token.expiry.check.interval.ms}
 */
public record DelegationTokenSettings(@Nullable DelegationTokenKey key, long maxLifetimeMs, long expiryTimeMs,
        long checkIntervalNanos) {

    /** Without delegation tokens. */
    public static final DelegationTokenSettings DISABLED = new DelegationTokenSettings(null, 1, 1, 1);

    /** The settings of a node's configuration. */
    public static DelegationTokenSettings of(Config config) {
        return new DelegationTokenSettings(DelegationTokenKey.of(config),
                config.getLong(BrokerConfigKeys.DELEGATION_TOKEN_MAX_LIFETIME_MS),
                config.getLong(BrokerConfigKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS),
                Nanos.ofMillis(config.getLong(BrokerConfigKeys.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS)));
    }
}
