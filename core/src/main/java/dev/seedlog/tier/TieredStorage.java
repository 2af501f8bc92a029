package dev.seedlog.tier;

import dev.seedlog.base.HeapShare;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.TieringConfig;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The tiered storage of a shard (Kafka's RemoteLogManager). It follows the settings and roles of the shard's logs. */
public final class TieredStorage {
    /**
     * The limit for a shard, unless {@code seedlog.remote.cache.bytes} is set. It keeps that memory once it is used.
     */
    private static final long MAX_DEFAULT_CACHE_BYTES = 256 * 1024 * 1024;

    private final TierContext context;
    private final int brokerId;
    private final boolean hasStore;
    private final Consumer<PartitionLog> onChanged;
    private final Map<PartitionLog, PartitionTier> tiers = new LinkedHashMap<>();
    private final DeletedTopics deletedTopics;
    private final TaskSteps quotaUpdates;
    private Config config;
    private boolean isStopped;

    /**
     * Sends nothing before {@link #start}.
     *
     * @param onChanged called when the start of a log has moved, or requests that wait for it may be able to continue
     */
    public TieredStorage(ShardEnv env, NodeConfig node, MetadataView metadata, Consumer<PartitionLog> onChanged) {
        this.config = node.config();
        long cacheBytes = config.isSet(BrokerConfigKeys.SEEDLOG_REMOTE_CACHE_BYTES)
                ? config.getLong(BrokerConfigKeys.SEEDLOG_REMOTE_CACHE_BYTES)
                : Math.min(HeapShare.remoteReadBytes(env.shards().memoryBytes()),
                        MAX_DEFAULT_CACHE_BYTES * env.shards().count());
        this.context = new TierContext(env, node, metadata, cacheBytes / env.shards().count());
        this.brokerId = node.nodeId();
        this.hasStore = node.objectStore().isPresent();
        this.onChanged = onChanged;
        this.deletedTopics = new DeletedTopics(context, brokerId);
        this.quotaUpdates = new TaskSteps(context, "divide the remote quotas");
    }

    /** Checks the store, if the node has one. */
    public void start(String clusterId) {
        if (hasStore) {
            context.check.start(clusterId);
            if (isFirstShard()) {
                deletedTopics.start();
            }
        }
    }

    private boolean isFirstShard() {
        return context.env.shards().self() == 0;
    }

    /** Applies the broker's dynamic configuration. */
    public void configure(Config brokerConfig) {
        config = brokerConfig;
        context.settings = TierSettings.of(config);
        divideQuotas();
    }

    /** Each shard gets the share of a broker's quotas that it has of the tiered partitions that the broker leads. */
    private void divideQuotas() {
        long copyLimit = config.getLong(BrokerConfigKeys.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND);
        long fetchLimit = config.getLong(BrokerConfigKeys.REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND);
        double share = 1;
        if (Math.min(copyLimit, fetchLimit) != Long.MAX_VALUE && context.env.shards().count() > 1) {
            MetadataImage image = context.metadata.image();
            long ofBroker = image.topics().byId().values().stream()
                    .filter(topic -> isSet(image, topic, TopicConfigKeys.REMOTE_STORAGE_ENABLE))
                    .flatMap(topic -> topic.partitions().values().stream())
                    .filter(partition -> partition.leader() == brokerId).count();
            long ofShard = tiers.values().stream().filter(tier -> tier.isLeader() && tier.isEnabled()).count();
            share = Math.max(1.0, ofShard) / Math.max(1, Math.max(ofShard, ofBroker));
            quotaUpdates.runIn(context.settings.intervalNanos(), this::divideQuotas);
        }
        context.copyQuota.limit(copyLimit, share);
        context.fetchQuota.limit(fetchLimit, share);
    }

    private static boolean isSet(MetadataImage image, TopicImage topic, ConfigKey key) {
        String value = image.configs().value(ConfigResource.topic(topic.name()), key.name());
        return value != null && value.strip().equalsIgnoreCase("true");
    }

    /** Applies a metadata change, after the replicas have done so. */
    public void onMetadata(MetadataDelta delta) {
        MetadataImage before = delta.before();
        for (Uuid id : delta.removedTopics()) {
            TopicImage topic = before.topics().topic(id);
            if (topic == null) {
                continue;
            }
            if (delta.after().topics().topic(topic.name()) == null) {
                context.metrics.removeTopic(topic.name());
            }
            if (hasStore && isFirstShard() && (isSet(before, topic, TopicConfigKeys.REMOTE_STORAGE_ENABLE)
                    || isSet(before, topic, TopicConfigKeys.REMOTE_LOG_DELETE_ON_DISABLE))) {
                deletedTopics.onDeleted(topic);
            }
        }
    }

    /**
     * Follows the configuration and the role of a log.
     *
     * @param leaderEpoch the epoch in which this broker leads it; -1 if it does not
     */
    public void update(PartitionLog log, int leaderEpoch) {
        TieringConfig wanted = log.config().tiering();
        boolean isWanted = !isStopped && (wanted.isEnabled() || wanted.deletesOnDisable() && hasStore);
        PartitionTier tier = tiers.get(log);
        if (tier != null && !isStopped && (!isWanted || tier.isEnabled() != wanted.isEnabled())) {
            remove(log);
            onChanged.accept(log);
            tier = null;
        }
        if (tier == null && isWanted) {
            tier = new PartitionTier(context, log, onChanged);
            tiers.put(log, tier);
            context.metrics.addTopic(log.partition().topic());
        }
        TierLeader leader = tier == null ? null : tier.leader();
        if (tier != null && leaderEpoch < 0) {
            tier.resign();
        } else if (tier != null && (leader == null || leader.leaderEpoch != leaderEpoch)) {
            tier.lead(leaderEpoch);
        }
    }

    /** The replica of this log is deleted. Its objects stay. */
    public void remove(PartitionLog log) {
        PartitionTier tier = tiers.remove(log);
        if (tier != null) {
            tier.stop();
            log.tiers().attach(null);
        }
    }

    /** The memory that the cache and the running uploads take, on and off the heap. */
    public long memoryBytes() {
        return context.indexes.usedBytes() + context.chunks.usedBytes() + context.chunkBuffers.freeBytes()
                + (long) context.uploads.used() * context.settings.partBytes(context.store);
    }

    /** Reports the metrics, if the node has a store or a tiered topic. */
    public void report(MetricReport report) {
        if (hasStore || !tiers.isEmpty()) {
            context.metrics.report(report, tiers.values());
            context.indexes.report(report, "remote-index-bytes");
            context.chunks.report(report, "remote-read-bytes");
            report.gauge(MetricName.of("kafka.server", "TieredStorage", "FailingPartitionCount"),
                    tiers.values().stream().filter(PartitionTier::isFailing).count());
            report.gauge(MetricName.of("kafka.server", "TieredStorage", "StoreCheckFailing"),
                    !hasStore || context.check.isFailing() ? 1 : 0, MetricValue.Merge.MAX);
        }
    }

    /** Stops for good. */
    public void stop() {
        isStopped = true;
        tiers.values().forEach(PartitionTier::stop);
        deletedTopics.stop();
        quotaUpdates.stop();
        context.check.stop();
        context.indexes.stop();
        context.chunks.stop();
    }
}
