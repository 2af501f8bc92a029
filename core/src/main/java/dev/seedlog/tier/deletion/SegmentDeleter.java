package dev.seedlog.tier.deletion;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.task.TierMeter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the objects of one partition's remote segments. Every deletion needs a reason, and is logged and counted. */
final class SegmentDeleter {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentDeleter.class);

    private final TierContext context;
    private final ObjectStoreCheck check;
    private final TopicPartition partition;

    SegmentDeleter(TierContext context, ObjectStoreCheck check, TopicPartition partition) {
        this.context = context;
        this.check = check;
        this.partition = partition;
    }

    /** Deletes one object. The object store must have passed its check. */
    void delete(String key, DeletionReason reason, StoreDone<Boolean> done) {
        // A cloned cluster must not delete the original cluster's objects.
        Invariant.check(check.isPassed(), "tier-store-checked", partition,
                "an object is deleted from an object store that failed its check");
        LOG.debug("Partition {}: deleting {} ({})", partition, key, reason);
        context.metrics.mark(partition.topic(), TierMeter.DELETE_REQUESTS, 1);
        context.store.delete(key, StoreDone.of(deleted -> {
            context.env.probes().hit("tier.object.deleted");
            done.onSuccess(true);
        }, error -> {
            context.metrics.mark(partition.topic(), TierMeter.DELETE_ERRORS, 1);
            done.onFailure(error);
        }));
    }
}
