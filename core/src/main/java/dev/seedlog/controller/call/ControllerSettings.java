package dev.seedlog.controller.call;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.metadata.MinIsr;
import java.util.OptionalInt;

/**
 * The controller settings.
 *
 * @param clusterId the cluster id
 * @param nodeId the id of this node
 * @param defaultPartitions {@code num.partitions}
 * @param defaultReplicationFactor {@code default.replication.factor}; empty if it is unset
 * @param minIsr {@code min.insync.replicas} in this node's configuration file
 * @param deleteTopicEnable {@code delete.topic.enable}
 * @param sessionTimeoutNanos {@code broker.session.timeout.ms}
 * @param intervals the intervals of periodic tasks
 */
public record ControllerSettings(String clusterId, int nodeId, int defaultPartitions,
        OptionalInt defaultReplicationFactor, MinIsr minIsr, boolean deleteTopicEnable, long sessionTimeoutNanos,
        Intervals intervals) {

    /**
     * The intervals of periodic tasks and waits; 0 disables a task or wait.
     *
     * @param preferredElectionNanos elections of preferred leaders ({@code leader.imbalance.check.interval.seconds},
     *     {@code auto.leader.rebalance.enable})
     * @param uncleanElectionNanos elections for partitions without a leader ({@code
     *     unclean.leader.election.interval.ms})
     * @param noOpNanos NoOp records in an idle log ({@code metadata.max.idle.interval.ms})
     * @param logComparisonNanos the wait for log end reports ({@code seedlog.log.comparison.timeout.ms})
     */
    public record Intervals(long preferredElectionNanos, long uncleanElectionNanos, long noOpNanos,
            long logComparisonNanos) {

        /** There are no periodic tasks. */
        public static final Intervals NONE = new Intervals(0, 0, 0, 0);
    }

    /** The settings of a node's configuration. */
    public static ControllerSettings of(String clusterId, int nodeId, Config config) {
        long rebalanceNanos = config.getBoolean(BrokerConfigKeys.AUTO_LEADER_REBALANCE_ENABLE)
                ? Nanos.ofSeconds(config.getLong(BrokerConfigKeys.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS)) : 0;
        ConfigKey factor = BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR;
        return new ControllerSettings(clusterId, nodeId, config.getInt(BrokerConfigKeys.NUM_PARTITIONS),
                config.isSet(factor) ? OptionalInt.of(config.getInt(factor)) : OptionalInt.empty(), MinIsr.of(config),
                config.getBoolean(BrokerConfigKeys.DELETE_TOPIC_ENABLE),
                Nanos.ofMillis(config.getLong(BrokerConfigKeys.BROKER_SESSION_TIMEOUT_MS)),
                new Intervals(rebalanceNanos,
                        Nanos.ofMillis(config.getLong(BrokerConfigKeys.UNCLEAN_LEADER_ELECTION_INTERVAL_MS)),
                        Nanos.ofMillis(config.getLong(BrokerConfigKeys.METADATA_MAX_IDLE_INTERVAL_MS)),
                        Nanos.ofMillis(config.getLong(BrokerConfigKeys.SEEDLOG_LOG_COMPARISON_TIMEOUT_MS))));
    }
}
