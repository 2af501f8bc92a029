package dev.seedlog.tier;

import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.log.tier.TieredMarker;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.TopicDescription;
import org.jspecify.annotations.Nullable;

/**
 * The two places where a partition replica keeps its records: the local log and the object store. Also provides the
 * settings and metadata that determine how the two relate. This class runs no tasks and has no mutable state.
 */
final class PartitionStores {
    final PartitionLog log;
    final LocalTier local;
    final PartitionObjects objects;

    private final TierContext context;

    PartitionStores(TierContext context, PartitionLog log) {
        this.context = context;
        this.log = log;
        this.local = new LocalTier(log);
        this.objects = context.objectsOf(log.partition(), log.topicId());
    }

    int turnOffEpoch() {
        return context.turnOffEpoch(log);
    }

    /** Returns the end offset of the records that were restored from another topic, or 0 if there are none. */
    long restoredOffset() {
        return turnOffEpoch() > 0 ? 0 : log.config().tiering().restoredOffset(log.partition().partition());
    }

    /** Returns whether the log has a {@link TieredMarker}, meaning that it depends on records in remote storage. */
    boolean reliesOnStore() {
        return TieredMarker.isSet(log, turnOffEpoch());
    }

    void setReliesOnStore(boolean relies) {
        TieredMarker.set(log, turnOffEpoch(), relies);
    }

    boolean isOnlyReplica() {
        PartitionImage partition = metadata();
        return partition != null && partition.replicas().size() == 1;
    }

    @Nullable PartitionImage metadata() {
        return context.metadata.image().topics().partition(log.topicId(), log.partition().partition());
    }

    TopicDescription describeTopic() {
        return context.describeTopic(log);
    }

    void count(TierMeter meter, long count) {
        context.metrics.mark(log.partition().topic(), meter, count);
    }

    /** Creates the error for a leader that finds objects written by a later leader. */
    StoreError laterLeader(int laterEpoch, int leaderEpoch) {
        return new StoreError(StoreError.Kind.CONDITION_FAILED, objects.url(), "it was written in leader epoch "
                + laterEpoch + ", but this broker was elected in epoch " + leaderEpoch + "; if the metadata is from a"
                + " backup, raise its epochs with seedlog recover");
    }
}
