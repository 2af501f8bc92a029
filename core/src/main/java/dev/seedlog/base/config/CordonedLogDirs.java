package dev.seedlog.base.config;

import java.util.List;

/** Reads {@code cordoned.log.dirs}: the log directories that get no new replicas (KIP-1066). */
public final class CordonedLogDirs {

    private static final String ALL = "*";

    private CordonedLogDirs() {
    }

    /** The cordoned ones among {@code logDirs}. A dynamic value may name directories that were removed since. */
    public static List<String> of(Config config, List<String> logDirs) {
        List<String> named = config.getList(BrokerConfigKeys.CORDONED_LOG_DIRS);
        return named.contains(ALL) ? logDirs : logDirs.stream().filter(named::contains).toList();
    }

    /**
     * Validates the setting.
     *
     * @throws ConfigException unless it is {@code *} or names only directories of {@code logDirs}
     */
    public static void check(Config config, List<String> logDirs) {
        List<String> named = config.getList(BrokerConfigKeys.CORDONED_LOG_DIRS);
        if (!named.equals(List.of(ALL)) && !logDirs.containsAll(named)) {
            throw config.invalid(BrokerConfigKeys.CORDONED_LOG_DIRS, "it must be " + ALL
                    + ", or some of the log directories " + String.join(", ", logDirs));
        }
    }
}
