package dev.seedlog.replica;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Configures a shard's leader and follower replication throttles (KIP-73) from the rates and throttled replica lists in
 * the metadata.
 *
 * <p>The configured rates apply to the entire node. Each shard gets a fraction of the rate, proportional to the number
 * of its throttled partitions that are still catching up. The last partitions to catch up can therefore use the full
 * rate.
 */
public final class ReplicationThrottles {

    private final int brokerId;
    private final PartitionOwners owners;
    private final ReplicationThrottle sending;
    private final ReplicationThrottle fetching;

    /** Creates throttles without limits. */
    public ReplicationThrottles(int brokerId, PartitionOwners owners, ReplicationThrottle sending,
            ReplicationThrottle fetching) {
        this.brokerId = brokerId;
        this.owners = owners;
        this.sending = sending;
        this.fetching = fetching;
    }

    /** The throttles of a broker's shard, without limits. */
    public static ReplicationThrottles of(ShardEnv env, NodeConfig config, PartitionOwners owners) {
        return new ReplicationThrottles(config.nodeId(), owners,
                throttle(env, config.config(), () -> env.probes().hit("replica.throttled.leader")),
                throttle(env, config.config(), () -> env.probes().hit("replica.throttled.follower")));
    }

    private static ReplicationThrottle throttle(ShardEnv env, Config config, Runnable onThrottled) {
        return new ReplicationThrottle(env.clock(), config.getInt(BrokerConfigKeys.REPLICATION_QUOTA_WINDOW_NUM),
                config.getInt(BrokerConfigKeys.REPLICATION_QUOTA_WINDOW_SIZE_SECONDS), onThrottled);
    }

    /** Throttles what leaders send to followers. */
    public ReplicationThrottle sending() {
        return sending;
    }

    /** Throttles what followers fetch. */
    public ReplicationThrottle fetching() {
        return fetching;
    }

    /** Applies the rates of the node's configuration. */
    public void configure(Config config) {
        // leader.replication.throttled.rate limits what is sent, and follower.replication.throttled.rate what is
        // fetched.
        limit(config.getLong(BrokerConfigKeys.LEADER_REPLICATION_THROTTLED_RATE),
                config.getLong(BrokerConfigKeys.FOLLOWER_REPLICATION_THROTTLED_RATE));
    }

    /** Sets the node-wide rate limits; {@link Long#MAX_VALUE} means unlimited. */
    void limit(long sentBytesPerSecond, long fetchedBytesPerSecond) {
        sending.limit(sentBytesPerSecond);
        fetching.limit(fetchedBytesPerSecond);
    }

    /** Reports the rates of throttled replicas. */
    public void report(MetricReport report) {
        sending.report(report, "LeaderReplication");
        fetching.report(report, "FollowerReplication");
    }

    /** Applies the first complete metadata image. */
    public void start(MetadataImage image) {
        image.configs().byResource().keySet().forEach(resource -> cover(image, resource));
        apportion(image);
    }

    /** Applies a metadata change. */
    public void apply(MetadataImage image, MetadataDelta delta) {
        delta.configs().forEach(resource -> cover(image, resource));
        if (!delta.configs().isEmpty() || !delta.partitions().isEmpty()) {
            apportion(image);
        }
    }

    private void cover(MetadataImage image, ConfigResource resource) {
        if (resource.type() == ConfigResource.TOPIC) {
            // The throttles apply to leader.replication.throttled.replicas and follower.replication.throttled.replicas.
            cover(sending, image, resource, TopicConfigKeys.LEADER_REPLICATION_THROTTLED_REPLICAS);
            cover(fetching, image, resource, TopicConfigKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS);
        }
    }

    private void cover(ReplicationThrottle throttle, MetadataImage image, ConfigResource topic, ConfigKey key) {
        throttle.cover(topic.name(), image.configs().value(topic, key.name()), brokerId);
    }

    private void apportion(MetadataImage image) {
        if (owners.count() > 1) {
            apportion(sending, image, partition -> partition.leader() == brokerId
                    && partition.isr().size() < partition.replicas().size());
            apportion(fetching, image, partition -> partition.leader() != brokerId
                    && partition.replicas().containsInt(brokerId) && !partition.isr().containsInt(brokerId));
        }
    }

    private void apportion(ReplicationThrottle throttle, MetadataImage image, Predicate<PartitionImage> isCopied) {
        int all = 0;
        int here = 0;
        for (String name : throttle.topics()) {
            TopicImage topic = image.topics().topic(name);
            if (topic == null) {
                continue;
            }
            for (Map.Entry<Integer, PartitionImage> partition : topic.partitions().entrySet()) {
                if (throttle.covers(name, partition.getKey()) && isCopied.test(partition.getValue())) {
                    all++;
                    here += owners.here(name, partition.getKey()) ? 1 : 0;
                }
            }
        }
        throttle.share(all == 0 ? 0 : (double) here / all);
    }
}
