package dev.seedlog.tier.manifest;

import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.log.tier.TieredMarker;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.TopicDescription;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.task.TierMeter;
import org.jspecify.annotations.Nullable;

/**
 * The two places where a partition replica keeps its records: the local log and the object store. Also provides the
 * settings and metadata that determine how the two relate. This class runs no tasks and has no mutable state.
 */
public final class PartitionStores {
    public final PartitionLog log;
    public final LocalTier local;
    public final PartitionObjects objects;
    /** Must have passed before an object is written or deleted, or a local segment is deleted as uploaded. */
    public final ObjectStoreCheck check;

    private final TierContext context;

    public PartitionStores(TierContext context, ObjectStoreCheck check, PartitionLog log) {
        this.check = check;
        this.context = context;
        this.log = log;
        this.local = new LocalTier(log);
        this.objects = context.objectsOf(log.partition(), log.topicId());
    }

    public int turnOffEpoch() {
        return context.turnOffEpoch(log);
    }

    /** Returns the end offset of the records that were restored from another topic, or 0 if there are none. */
    public long restoredOffset() {
        return turnOffEpoch() > 0 ? 0 : log.config().tiering().restoredOffset(log.partition().partition());
    }

    /** Returns whether the log has a {@link TieredMarker}, meaning that it depends on records in remote storage. */
    boolean reliesOnStore() {
        return TieredMarker.isSet(log, turnOffEpoch());
    }

    public void setReliesOnStore(boolean relies) {
        TieredMarker.set(log, turnOffEpoch(), relies);
    }

    /** Returns whether the local log has lost all records from this offset to its start offset. */
    boolean isLostLocally(long fromOffset) {
        long lostFrom = log.corruption().lostFrom();
        return 0 <= lostFrom && lostFrom <= fromOffset && fromOffset < log.logStartOffset();
    }

    public boolean isOnlyReplica() {
        PartitionImage partition = metadata();
        return partition != null && partition.replicas().size() == 1;
    }

    public @Nullable PartitionImage metadata() {
        return context.metadata.image().topics().partition(log.topicId(), log.partition().partition());
    }

    TopicDescription describeTopic() {
        return context.describeTopic(log);
    }

    public void count(TierMeter meter, long count) {
        context.metrics.mark(log.partition().topic(), meter, count);
    }

    /** Creates the error for a leader that finds objects written by a later leader. */
    public StoreError laterLeader(int laterEpoch, int leaderEpoch) {
        return new StoreError(StoreError.Kind.CONDITION_FAILED, objects.url(), "it was written in leader epoch "
                + laterEpoch + ", but this broker was elected in epoch " + leaderEpoch + "; if the metadata is from a"
                + " backup, raise its epochs with seedlog recover");
    }
}
