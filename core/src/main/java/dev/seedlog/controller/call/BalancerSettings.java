package dev.seedlog.controller.call;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;

/**
 * The dynamic settings of the balancer.
 *
 * @param isAutomatic {@code seedlog.balancer.auto.enable}
 * @param deadBrokerTimeoutMs {@code seedlog.balancer.dead.broker.timeout.ms}
 * @param maxDiskPercent {@code seedlog.balancer.max.disk.percent}
 * @param maxReassignmentsPerBroker {@code seedlog.balancer.max.reassignments.per.broker}
 * @param throttleBytesPerSecond {@code seedlog.balancer.throttle.bytes.per.second}
 */
public record BalancerSettings(boolean isAutomatic, long deadBrokerTimeoutMs, int maxDiskPercent,
        int maxReassignmentsPerBroker, long throttleBytesPerSecond) {
    public static BalancerSettings of(Config config) {
        return new BalancerSettings(config.getBoolean(BrokerConfigKeys.SEEDLOG_BALANCER_AUTO_ENABLE),
                config.getLong(BrokerConfigKeys.SEEDLOG_BALANCER_DEAD_BROKER_TIMEOUT_MS),
                config.getInt(BrokerConfigKeys.SEEDLOG_BALANCER_MAX_DISK_PERCENT),
                config.getInt(BrokerConfigKeys.SEEDLOG_BALANCER_MAX_REASSIGNMENTS_PER_BROKER),
                config.getLong(BrokerConfigKeys.SEEDLOG_BALANCER_THROTTLE_BYTES_PER_SECOND));
    }
}
