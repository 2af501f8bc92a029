package dev.seedlog.replica;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.follower.FollowerSettings;
import dev.seedlog.replica.follower.ReplicaFetcherManager;
import dev.seedlog.replica.follower.ReplicaFetcherPool;
import dev.seedlog.replica.follower.UnreachableLeaders;
import dev.seedlog.replica.leader.IsrProposals;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.report.DirectoryAssignments;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.report.IsrUpdates;
import dev.seedlog.replica.report.ReplicaRequests;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The components and settings that a shard's replicas use to communicate with other brokers and the controller.
 *
 * @param lagNanos {@code replica.lag.time.max.ms}
 * @param listenerName {@code inter.broker.listener.name}
 * @param proposals sends ISR changes to the controller
 * @param directories reports log directories to the controller
 * @param following fetches from leaders
 * @param sending throttles what leaders send to followers
 */
public record Replication(long lagNanos, String listenerName, IsrProposals proposals, DirectoryReports directories,
        ReplicaFetcherManager following, ReplicationThrottle sending) {

    /**
     * Creates the components for one shard. A broker leads or follows partitions only after its registration has been
     * applied, so its broker epoch is in the metadata by then, unless an administrator has unregistered the broker.
     *
     * @param controller takes the shard's requests to the controller
     * @param metrics counts what followers fetch
     */
    public static Replication of(ShardEnv env, NodeConfig config, MetadataView metadata, ReplicaRequests controller,
            ReplicationThrottles throttles, BrokerTopicMetrics metrics, Supplier<@Nullable String> clusterId) {
        LongSupplier brokerEpoch = () -> metadata.image().cluster().brokerEpoch(config.nodeId());
        UnreachableLeaders unreachable =
                new UnreachableLeaders(id -> metadata.image().cluster().isActive(id), controller::reportUnreachable);
        return new Replication(Nanos.ofMillis(config.config().getLong(BrokerConfigKeys.REPLICA_LAG_TIME_MAX_MS)),
                config.interBrokerListenerName().orElseThrow(),
                new IsrUpdates(env, config.nodeId(), brokerEpoch, controller),
                new DirectoryAssignments(env, config.nodeId(), brokerEpoch, controller),
                new ReplicaFetcherPool(env, FollowerSettings.of(config), clusterId, brokerEpoch, throttles.fetching(),
                        metrics, unreachable, controller::reportReached),
                throttles.sending());
    }
}
