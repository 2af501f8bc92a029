package dev.seedlog.log.config;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.env.Shards;

/**
 * The compaction settings of a node.
 *
 * @param enabled {@code log.cleaner.enable}
 * @param backoffMs {@code log.cleaner.backoff.ms}: the pause if no log needs compaction
 * @param keyMapBytes {@code log.cleaner.dedupe.buffer.size}: the memory limit for the compaction key map
 * @param keyMapLoadFactor {@code log.cleaner.io.buffer.load.factor}: the fraction of the key map that may be filled
 * @param maxBytesPerSecond {@code log.cleaner.io.max.bytes.per.second}: the cleaner's combined read and write rate
 *     limit
 */
public record CleanerConfig(boolean enabled, long backoffMs, long keyMapBytes, double keyMapLoadFactor,
        double maxBytesPerSecond) {

    /** Kafka's defaults. */
    public static final CleanerConfig DEFAULT = new CleanerConfig(true, 15_000, 128L << 20, 0.9, Double.MAX_VALUE);

    /** The settings of one shard of a node. Memory and rate are divided by the number of shards. */
    public static CleanerConfig of(Config config, Shards shards) {
        long keyMapBytes = config.getLong(BrokerConfigKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE) / shards.count();
        if (!config.isSet(BrokerConfigKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE)) {
            keyMapBytes = Math.min(keyMapBytes, shards.partOf(HeapBudget.CLEANER_KEYS));
        }
        return new CleanerConfig(config.getBoolean(BrokerConfigKeys.LOG_CLEANER_ENABLE),
                config.getLong(BrokerConfigKeys.LOG_CLEANER_BACKOFF_MS),
                keyMapBytes,
                config.getDouble(BrokerConfigKeys.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR),
                config.getDouble(BrokerConfigKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND) / shards.count());
    }
}
