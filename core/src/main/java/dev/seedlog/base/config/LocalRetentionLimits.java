package dev.seedlog.base.config;

/**
 * The local retention limits of a tiered topic, by time and by size (KIP-405). A local limit must not exceed the
 * topic's total retention limit, and the remote copy lag must not exceed the local limit.
 */
public enum LocalRetentionLimits {
    /** {@code local.retention.ms}. */
    TIME(TopicConfigKeys.LOCAL_RETENTION_MS, TopicConfigKeys.RETENTION_MS, TopicConfigKeys.REMOTE_COPY_LAG_MS),
    /** {@code local.retention.bytes}. */
    SIZE(TopicConfigKeys.LOCAL_RETENTION_BYTES, TopicConfigKeys.RETENTION_BYTES, TopicConfigKeys.REMOTE_COPY_LAG_BYTES);

    private static final long SAME_AS_TOTAL = -2;
    private static final long SAME_AS_LOCAL = -1;

    private final ConfigKey local;
    private final ConfigKey total;
    private final ConfigKey lag;

    LocalRetentionLimits(ConfigKey local, ConfigKey total, ConfigKey lag) {
        this.local = local;
        this.total = total;
        this.lag = lag;
    }

    /** The limit of the local log; negative for none. */
    public long limit(TopicConfig config) {
        return config.getLong(isInherited(config) ? total : local);
    }

    /** Whether the local log has no limit of its own, so that the topic's total limit applies. */
    public boolean isInherited(TopicConfig config) {
        return config.getLong(local) == SAME_AS_TOTAL;
    }

    /** The lag after which a closed segment is uploaded; negative if this lag never causes an upload (KIP-1241). */
    public long copyLag(TopicConfig config) {
        long value = config.getLong(lag);
        return value == SAME_AS_LOCAL ? limit(config) : value;
    }

    /**
     * Checks the limits of a tiered topic.
     *
     * @throws ConfigException if a local limit exceeds the total one, or differs from it although nothing is uploaded
     */
    public static void checkTopic(TopicConfig topic) {
        for (LocalRetentionLimits each : values()) {
            each.requireWithinTotal(topic, "");
            if (topic.getBoolean(TopicConfigKeys.REMOTE_LOG_COPY_DISABLE)
                    && each.limit(topic) != topic.getLong(each.total)) {
                throw new ConfigException(TopicConfigKeys.REMOTE_LOG_COPY_DISABLE + "=true keeps new records on the"
                        + " disk until they expire; set " + each.local + " to -2, or to " + each.total + "="
                        + topic.getLong(each.total));
            }
        }
    }

    /**
     * Checks the limits in a broker's defaults for topics.
     *
     * @throws ConfigException if a local limit exceeds the total one
     */
    public static void checkDefaults(TopicConfig defaults) {
        for (LocalRetentionLimits each : values()) {
            each.requireWithinTotal(defaults, "log.");
        }
    }

    private void requireWithinTotal(TopicConfig config, String keyPrefix) {
        long limit = limit(config);
        if (limit >= 0 && copyLag(config) > limit) {
            throw new ConfigException(keyPrefix + lag + "=" + copyLag(config) + " exceeds the local retention of "
                    + limit + "; lower it, or set it to -1 to use the local retention");
        }
        long max = config.getLong(total);
        if (max >= 0 && (limit < 0 || limit > max)) {
            throw new ConfigException(keyPrefix + local + "=" + limit + (limit < 0 ? " (no limit)" : "") + " exceeds "
                    + keyPrefix + total + "=" + max + "; lower it, or set it to -2 to use the total retention");
        }
    }
}
