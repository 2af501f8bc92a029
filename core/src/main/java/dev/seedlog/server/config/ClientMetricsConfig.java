package dev.seedlog.server.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.pcollections.TreePMap;

/**
 * The configuration of a client metrics subscription (KIP-714).
 *
 * @param metrics metric name prefixes; {@code *} for all metrics
 * @param intervalMs how often a client pushes its metrics
 * @param clients the clients that the subscription applies to
 */
public record ClientMetricsConfig(List<String> metrics, int intervalMs, ClientMatcher clients) {

    /** The interval of clients without a subscription. */
    public static final int DEFAULT_INTERVAL_MS = requireNonNull((Integer) key("interval.ms").defaultValue());

    /**
     * Parses and validates all settings of a subscription.
     *
     * @throws RejectedException with Kafka's error code
     */
    public static ClientMetricsConfig parse(TreePMap<String, String> settings) {
        for (String name : settings.keySet()) {
            if (ConfigDefinition.CLIENT_METRICS.find(name).isEmpty()) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST, "Unknown client metrics configuration: " + name);
            }
        }
        return new ClientMetricsConfig(list("metrics", settings), (Integer) value("interval.ms", settings),
                ClientMatcher.parse(list("match", settings)));
    }

    private static ConfigKey key(String name) {
        return ConfigDefinition.CLIENT_METRICS.key(name);
    }

    private static List<String> list(String name, TreePMap<String, String> settings) {
        return ((List<?>) value(name, settings)).stream().map(Object::toString).toList();
    }

    private static Object value(String name, TreePMap<String, String> settings) {
        ConfigKey key = key(name);
        String text = settings.get(name);
        return requireNonNull(text == null ? key.defaultValue() : parse(key, text));
    }

    /** A value out of its range has another error code than one of another type. */
    private static Object parse(ConfigKey key, String value) {
        try {
            return key.parse(value);
        } catch (ConfigException e) {
            throw new RejectedException(isOfType(key, value) ? ErrorCode.INVALID_REQUEST : ErrorCode.INVALID_CONFIG,
                    e.getMessage());
        }
    }

    private static boolean isOfType(ConfigKey key, String value) {
        try {
            key.type().parse(value);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
