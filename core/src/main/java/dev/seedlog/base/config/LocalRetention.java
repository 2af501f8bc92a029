package dev.seedlog.base.config;

/** The limits of a tiered topic's local log. Each lies within a limit of the whole log (KIP-405). */
public enum LocalRetention {
    /** {@code local.retention.ms}. */
    TIME(TopicConfigKeys.LOCAL_RETENTION_MS, TopicConfigKeys.RETENTION_MS),
    /** {@code local.retention.bytes}. */
    SIZE(TopicConfigKeys.LOCAL_RETENTION_BYTES, TopicConfigKeys.RETENTION_BYTES);

    private static final long SAME_AS_TOTAL = -2;

    private final ConfigKey local;
    private final ConfigKey total;

    LocalRetention(ConfigKey local, ConfigKey total) {
        this.local = local;
        this.total = total;
    }

    /** The limit of the local log; negative for none. */
    public long limit(TopicConfig config) {
        long limit = config.getLong(local);
        return limit == SAME_AS_TOTAL ? config.getLong(total) : limit;
    }

    /**
     * Checks the limits of a tiered topic.
     *
     * @throws ConfigException if a local limit exceeds the total one, or differs from it although nothing is uploaded
     */
    public static void checkTopic(TopicConfig topic) {
        for (LocalRetention each : values()) {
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
        for (LocalRetention each : values()) {
            each.requireWithinTotal(defaults, "log.");
        }
    }

    private void requireWithinTotal(TopicConfig config, String keyPrefix) {
        long limit = limit(config);
        long max = config.getLong(total);
        if (max >= 0 && (limit < 0 || limit > max)) {
            throw new ConfigException(keyPrefix + local + "=" + limit + (limit < 0 ? " (no limit)" : "") + " exceeds "
                    + keyPrefix + total + "=" + max + "; lower it, or set it to -2 for the same value");
        }
    }
}
