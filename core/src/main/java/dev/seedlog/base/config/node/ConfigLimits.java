package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks for configured limits that contradict each other. A combination that would prevent Kafka from starting is
 * rejected; other contradictions produce a warning.
 */
public final class ConfigLimits {

    private static final ConfigKey GROUP_PROTOCOLS = BrokerConfigKeys.GROUP_COORDINATOR_REBALANCE_PROTOCOLS;

    private ConfigLimits() {
    }

    /**
     * Checks the limits.
     *
     * @throws ConfigException with both keys
     */
    public static void check(Config config) {
        long queued = config.getLong(BrokerConfigKeys.QUEUED_MAX_REQUEST_BYTES);
        int largest = config.getInt(BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES);
        if (queued > 0 && queued < largest) {
            throw config.invalid(BrokerConfigKeys.QUEUED_MAX_REQUEST_BYTES, "it must be at least "
                    + BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES + "=" + largest);
        }
        long lagMs = config.getLong(BrokerConfigKeys.REPLICA_LAG_TIME_MAX_MS);
        if (config.getLong(BrokerConfigKeys.REPLICA_FETCH_WAIT_MAX_MS) > lagMs) {
            throw config.invalid(BrokerConfigKeys.REPLICA_FETCH_WAIT_MAX_MS, "it must not exceed "
                    + BrokerConfigKeys.REPLICA_LAG_TIME_MAX_MS + "=" + lagMs + ", or idle followers leave the ISR");
        }
        long idleMs = config.getLong(BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS);
        if (idleMs >= 0 && config.getLong(BrokerConfigKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS) >= idleMs) {
            throw config.invalid(BrokerConfigKeys.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS, "it must be less than "
                    + BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS + "=" + idleMs);
        }
        if (config.getInt(BrokerConfigKeys.MAX_CONNECTIONS_PER_IP) == 0
                && config.getRequiredString(BrokerConfigKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES).isEmpty()) {
            throw config.invalid(BrokerConfigKeys.MAX_CONNECTIONS_PER_IP, "no client can connect unless "
                    + BrokerConfigKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES + " names its host");
        }
        ConfigKey flush = config.isSet(BrokerConfigKeys.LOG_FLUSH_INTERVAL_MS) ? BrokerConfigKeys.LOG_FLUSH_INTERVAL_MS
                : BrokerConfigKeys.LOG_FLUSH_SCHEDULER_INTERVAL_MS;
        if (config.getLong(flush) < 0) {
            throw config.invalid(flush, "it is the default of flush.ms, which must not be negative");
        }
        for (String type : List.of("consumer", "share", "streams")) {
            ConfigKey session = ConfigDefinition.BROKER.key("group." + type + ".session.timeout.ms");
            ConfigKey heartbeat = ConfigDefinition.BROKER.key("group." + type + ".heartbeat.interval.ms");
            if (config.getInt(heartbeat) >= config.getInt(session)) {
                throw config.invalid(heartbeat, "it must be less than " + session + "=" + config.getInt(session));
            }
        }
        if (!config.getList(GROUP_PROTOCOLS).contains("classic")) {
            throw config.invalid(GROUP_PROTOCOLS, "it must contain classic");
        }
    }

    /** The warnings for the operator, one per line. */
    static List<String> warnings(Config config) {
        ConfigKey min = BrokerConfigKeys.GROUP_MIN_SESSION_TIMEOUT_MS;
        ConfigKey max = BrokerConfigKeys.GROUP_MAX_SESSION_TIMEOUT_MS;
        List<String> warnings = new ArrayList<>(ConsumerAssignorNames.warnings(config));
        if (config.getLong(min) > config.getLong(max)) {
            warnings.add("no consumer can join a group, because " + min + " exceeds " + max);
        }
        return warnings;
    }
}
