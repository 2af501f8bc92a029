package dev.seedlog.tier;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ObjectStoreConfig;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.SegmentIndex;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects that all tiered partitions of a shard share. */
final class TierContext {
    private static final Logger LOG = LoggerFactory.getLogger(TierContext.class);
    /** Uploads get this part of the shard's memory for tiered storage, in addition to the cache. */
    private static final int CACHE_TO_UPLOAD_BYTES = 4;
    private static final int CACHE_TO_INDEX_BYTES = 4;
    private static final int MAX_UPLOADS = 8;

    final ShardEnv env;
    final MetadataView metadata;
    final RandomSource random;
    final ObjectStore store;
    final StoreCheck check;
    /** Indexes have a cache of their own, so that they and the chunks that they lead to do not wait for each other. */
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
    private final RepeatedEvents damage = new RepeatedEvents(LOG::error);

    /**
     * Sends nothing yet.
     *
     * @param cacheBytes this shard's part of {@code seedlog.remote.cache.bytes}
     */
    TierContext(ShardEnv env, NodeConfig node, MetadataView metadata, long cacheBytes) {
        Config config = node.config();
        ObjectStoreConfig location = node.objectStore().orElse(null);
        this.env = env;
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
                Math.min(MAX_UPLOADS, cacheBytes / CACHE_TO_UPLOAD_BYTES / settings.partBytes(store))));
        long indexBytes = cacheBytes / CACHE_TO_INDEX_BYTES;
        this.indexes = new RemoteCache<>(env, indexBytes, fetchQuota, () -> settings, index -> {});
        this.chunkBuffers = new ChunkBuffers(settings.chunkBytes());
        this.chunks =
                new RemoteCache<>(env, cacheBytes - indexBytes, fetchQuota, () -> settings, chunkBuffers::release);
        this.check = new StoreCheck(this, node.nodeId());
    }

    PartitionObjects objectsOf(PartitionLog log) {
        return new PartitionObjects(store, BucketLayout.partitionPrefix(log.partition(), log.topicId()), origins);
    }

    long nowNanos() {
        return env.clock().nanoTime();
    }

    /**
     * Logs a failed request. An outage takes one line a minute, and each missing or damaged object one of its own.
     *
     * @param action the failed action, such as {@code upload a segment}
     */
    void logFailure(String action, StoreError error) {
        if (error.kind() == StoreError.Kind.DAMAGED || error.kind() == StoreError.Kind.NOT_FOUND) {
            damage.add(nowNanos(), "Cannot " + action + ": " + error, " (see specs/guides/tiered-storage.md)");
        } else {
            failures.add(nowNanos(), "Cannot " + action + " (" + error.kind() + ")", ": " + error);
        }
    }
}
