package dev.seedlog.server.config;

import dev.seedlog.env.LogLevels;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exposes this node's log levels through the config APIs (KIP-412). Changes are not stored in the cluster metadata, so
 * they are lost on restart.
 */
public final class BrokerLoggers {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerLoggers.class);
    private static final String FATAL = "FATAL";
    private static final String ERROR = "ERROR";
    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", ERROR, FATAL);

    private final LogLevels levels;
    private final int nodeId;

    /** Uses the loggers of this node. */
    public BrokerLoggers(LogLevels levels, int nodeId) {
        this.levels = levels;
        this.nodeId = nodeId;
    }

    /**
     * The level of each logger.
     *
     * @param node the node in the request, which must be this one
     * @throws RejectedException if it is another
     */
    public SortedMap<String, String> describe(String node) {
        requireHere(node);
        return levels.all();
    }

    /**
     * Changes levels, or none of them if one is invalid.
     *
     * @param node the node in the request
     * @param changes the level of each logger; null for that of its parent
     * @throws RejectedException if a logger or level does not exist
     */
    public void alter(String node, Map<String, @Nullable String> changes, boolean validateOnly) {
        requireHere(node);
        SortedMap<String, String> known = levels.all();
        changes.forEach((logger, level) -> requireValid(known, logger, level));
        if (!validateOnly) {
            new LinkedHashMap<>(changes).forEach((logger, level) -> {
                levels.set(logger, FATAL.equals(level) ? ERROR : level);
                LOG.info("Log level of {}: {} -> {}", logger, known.get(logger), levels.all().get(logger));
            });
        }
    }

    private void requireHere(String node) {
        if (!node.equals(String.valueOf(nodeId))) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, node.isEmpty() ? "Broker id must not be empty"
                    : "Unexpected broker id, expected " + nodeId + " but received " + node);
        }
    }

    private static void requireValid(SortedMap<String, String> known, String logger, @Nullable String level) {
        boolean isPackage = known.keySet().stream().anyMatch(each -> each.startsWith(logger + "."));
        if (!known.containsKey(logger) && !isPackage) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG, "Logger " + logger + " does not exist.");
        }
        if (level == null && logger.equals(LogLevels.ROOT)) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "The level of the root logger cannot be removed.");
        }
        if (level != null && !LEVELS.contains(level)) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG, "Cannot set the log level of " + logger + " to "
                    + level + "; it must be one of " + String.join(", ", LEVELS) + ".");
        }
    }
}
