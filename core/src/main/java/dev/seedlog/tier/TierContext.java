package dev.seedlog.tier;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the object store client, caches, quotas, settings and metrics shared by all tiered partitions of a shard. */
final class TierContext {
    private static final Logger LOG = LoggerFactory.getLogger(TierContext.class);
    private static final int CACHE_TO_INDEX_BYTES = 4;
    private static final int MAX_UPLOADS = 8;

    final ShardEnv env;
    final int brokerId;
    final List<String> logDirs;
    final MetadataView metadata;
    final RandomSource random;
    final ObjectStore store;
    final ObjectStoreCheck check;
    /**
     * Segment indexes are cached separately from chunks, so that index reads and chunk reads do not block each other.
     */
    final RemoteCache<SegmentIndex> indexes;
    final RemoteCache<BufferSlice> chunks;
    final ChunkBuffers chunkBuffers;
    final UploadSlots uploads;
    final BrokerQuota copyQuota;
    final BrokerQuota fetchQuota;
    final TierMetrics metrics;
    TierSettings settings;

    private final Function<String, ObjectStore> origins;
    private final RepeatedEvents failures = new RepeatedEvents(LOG::warn);
    private final RepeatedEvents corruption = new RepeatedEvents(LOG::error);

    /**
     * Creates the context without sending any request.
     *
     * @param cacheBytes this shard's portion of {@code seedlog.remote.cache.bytes}
     */
    TierContext(ShardEnv env, NodeConfig node, MetadataView metadata, long cacheBytes) {
        Config config = node.config();
        ObjectStoreConfig location = node.objectStore().orElse(null);
        this.env = env;
        this.brokerId = node.nodeId();
        this.logDirs = node.logDirs();
        this.metadata = metadata;
        this.random = env.random().fork("tier");
        this.settings = TierSettings.of(config);
        this.store = location == null ? new UnconfiguredStore(env.timers()) : env.network().objectStore(location);
        this.origins = url -> location == null ? store : env.network().objectStore(location.at(url));
        this.metrics = new TierMetrics(env.clock());
        this.copyQuota = new BrokerQuota(env.clock(), config, BrokerConfigKeys.REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM,
                BrokerConfigKeys.REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS);
        this.fetchQuota = new BrokerQuota(env.clock(), config,
                BrokerConfigKeys.REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM,
                BrokerConfigKeys.REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS);
        this.uploads = new UploadSlots((int) Math.max(1,
                Math.min(MAX_UPLOADS, env.shards().partOf(HeapBudget.UPLOADS) / settings.partBytes(store))));
        long indexBytes = cacheBytes / CACHE_TO_INDEX_BYTES;
        this.indexes = new RemoteCache<>(env, indexBytes, fetchQuota, () -> settings, index -> {}, () -> {});
        this.chunkBuffers = new ChunkBuffers(settings.chunkBytes());
        this.chunks = new RemoteCache<>(env, cacheBytes - indexBytes, fetchQuota, () -> settings,
                chunkBuffers::release, chunkBuffers::dropFree);
        this.check = new ObjectStoreCheck(this);
    }

    PartitionObjects objectsOf(TopicPartition partition, Uuid topicId) {
        return new PartitionObjects(store, BucketLayout.partitionPrefix(partition, topicId), origins);
    }

    StoreIdentity storeIdentity() {
        return metadata.image().storage().store();
    }

    /** See {@link StorageImage#turnOffEpoch}. */
    int turnOffEpoch(PartitionLog log) {
        return metadata.image().storage().turnOffEpoch(log.topicId(), log.partition().partition());
    }

    /** Returns whether no active broker has a lower id. If so, this broker runs the cluster-wide tasks. */
    boolean isFirstBroker() {
        ClusterImage cluster = metadata.image().cluster();
        return cluster.brokers().headMap(brokerId).keySet().stream().noneMatch(cluster::isActive);
    }

    TopicDescription describeTopic(PartitionLog log) {
        String name = log.partition().topic();
        MetadataImage image = metadata.image();
        TopicImage topic = image.topics().topic(log.topicId());
        SortedMap<String, String> configs = TopicDescription.compact(image.configs().of(ConfigResource.topic(name)));
        configs.put(TopicConfigKeys.RETENTION_MS.name(), String.valueOf(log.config().retentionMs()));
        configs.put(TopicConfigKeys.RETENTION_BYTES.name(), String.valueOf(log.config().retentionBytes()));
        return new TopicDescription(name, log.topicId(), topic == null ? 0 : topic.partitionCount(), configs);
    }

    /** Deletes one of a remote segment's objects. */
    void deleteObject(TopicPartition partition, String key, DeletionReason reason, StoreDone<Boolean> done) {
        Invariant.check(check.isPassed(), "tier-store-checked", partition,
                "an object is deleted from an object store that failed its check");
        LOG.debug("Partition {}: deleting {} ({})", partition, key, reason);
        metrics.mark(partition.topic(), TierMeter.DELETE_REQUESTS, 1);
        store.delete(key, StoreDone.of(deleted -> {
            env.probes().hit("tier.object.deleted");
            done.onSuccess(true);
        }, error -> {
            metrics.mark(partition.topic(), TierMeter.DELETE_ERRORS, 1);
            done.onFailure(error);
        }));
    }

    long nowNanos() {
        return env.clock().nanoTime();
    }

    /**
     * Logs a failed request with rate limiting. An outage produces one line per minute, while each missing or corrupt
     * object is logged separately.
     *
     * @param action the failed action, such as {@code upload a segment}
     */
    void logFailure(String action, StoreError error) {
        if (error.kind() == StoreError.Kind.CORRUPT || error.kind() == StoreError.Kind.NOT_FOUND) {
            corruption.add(nowNanos(), "Failed to " + action + ": " + error, " (see specs/guides/tiered-storage.md)");
        } else {
            failures.add(nowNanos(), "Failed to " + action + " (" + error.kind() + ")", ": " + error);
        }
    }
}
