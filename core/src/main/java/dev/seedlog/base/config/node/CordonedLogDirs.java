package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Reads {@code cordoned.log.dirs}: the log directories that get no new replicas (KIP-1066).
 *
 * <p>DescribeLogDirs reports absolute paths, while {@code log.dirs} may contain relative paths. An operator may use
 * either form, so both validating and applying the setting compare resolved paths (KAFKA-20901).
 */
public final class CordonedLogDirs {

    private static final String ALL = "*";

    private CordonedLogDirs() {
    }

    /** The cordoned ones among {@code logDirs}. A dynamic value may name directories that were removed since. */
    public static List<String> of(Config config, List<String> logDirs, UnaryOperator<String> resolve) {
        List<String> named = config.getList(BrokerConfigKeys.CORDONED_LOG_DIRS);
        List<String> resolved = named.stream().map(resolve).toList();
        return named.contains(ALL) ? logDirs
                : logDirs.stream().filter(path -> resolved.contains(resolve.apply(path))).toList();
    }

    /**
     * Validates the setting.
     *
     * @throws ConfigException unless it is {@code *} or names only directories of {@code logDirs}
     */
    public static void check(Config config, List<String> logDirs, UnaryOperator<String> resolve) {
        List<String> named = config.getList(BrokerConfigKeys.CORDONED_LOG_DIRS);
        List<String> known = logDirs.stream().map(resolve).toList();
        if (!named.equals(List.of(ALL)) && !named.stream().map(resolve).allMatch(known::contains)) {
            throw config.invalid(BrokerConfigKeys.CORDONED_LOG_DIRS,
                    "it must be " + ALL + ", or a subset of the log directories " + String.join(", ", logDirs));
        }
    }

    /** Whether a new value adds a path to the current value. Only the broker itself can validate such a path. */
    public static boolean addsPath(String current, String value) {
        List<String> known = items(current);
        return items(value).stream().anyMatch(path -> !path.equals(ALL) && !known.contains(path));
    }

    private static List<String> items(String value) {
        return Arrays.stream(value.split(",")).map(String::trim).filter(path -> !path.isEmpty()).toList();
    }
}
