package dev.seedlog.server.quota;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;

/**
 * The period over which a client can accumulate unused quota for a burst. This has the same effect as Kafka's
 * measurement windows: a client may consume the allowance of all completed windows in a single burst.
 *
 * @param count the number of windows, including the current one
 * @param lengthNanos the length of a window
 */
public record QuotaWindows(int count, long lengthNanos) {

    /** {@code quota.window.num} and {@code quota.window.size.seconds}. */
    public static QuotaWindows ofClients(Config config) {
        return new QuotaWindows(config.getInt(BrokerConfigKeys.QUOTA_WINDOW_NUM),
                Nanos.ofSeconds(config.getInt(BrokerConfigKeys.QUOTA_WINDOW_SIZE_SECONDS)));
    }

    /** The time of all completed windows; with a single window, its length. */
    public long savingNanos() {
        return Math.max(1, count - 1) * lengthNanos;
    }
}
