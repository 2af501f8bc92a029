package dev.seedlog.tier;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TokenBucket;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.Clock;

/**
 * This shard's part of a broker's limit for bytes to or from the object store (KIP-956). Unused quota is saved for the
 * length of all windows.
 * <ul>
 * <li>Uploads: {@code remote.log.manager.copy.max.bytes.per.second}, {@code remote.log.manager.copy.quota.window.num}
 * and {@code remote.log.manager.copy.quota.window.size.seconds}.
 * <li>Reads: {@code remote.log.manager.fetch.max.bytes.per.second}, {@code remote.log.manager.fetch.quota.window.num}
 * and {@code remote.log.manager.fetch.quota.window.size.seconds}.
 * </ul>
 */
final class BrokerQuota {
    private final Clock clock;
    private final TokenBucket bytes;
    private boolean isLimited;

    /** Starts without a limit. */
    BrokerQuota(Clock clock, Config config, ConfigKey windows, ConfigKey windowSeconds) {
        this.clock = clock;
        this.bytes = new TokenBucket(Nanos.ofSeconds((long) config.getInt(windows) * config.getInt(windowSeconds)),
                clock.nanoTime());
    }

    /**
     * Sets the limit.
     *
     * @param bytesPerSecond that of the broker; {@link Long#MAX_VALUE} for none
     * @param share the part of it for this shard, above 0
     */
    void limit(long bytesPerSecond, double share) {
        isLimited = bytesPerSecond != Long.MAX_VALUE;
        if (isLimited) {
            bytes.limit(clock.nanoTime(), bytesPerSecond * share);
        }
    }

    /** The time until more bytes may be taken, but at most a second, because the limit may change; 0 for now. */
    long waitNanos() {
        return isLimited ? Math.min(Nanos.ofSeconds(1), bytes.nanosOwed(clock.nanoTime())) : 0;
    }

    void take(long sizeBytes) {
        if (isLimited) {
            bytes.take(clock.nanoTime(), sizeBytes);
        }
    }
}
