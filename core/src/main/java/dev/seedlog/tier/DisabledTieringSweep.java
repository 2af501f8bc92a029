package dev.seedlog.tier;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.Iterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a partition's remote segments after tiered storage has been disabled for the topic. Runs on the partition
 * leader.
 *
 * <p>Only segments uploaded before the leader epoch in which tiered storage was disabled
 * ({@link StorageImage#turnOffEpoch}) are deleted. Later segments are kept, because their existence means that tiered
 * storage has been enabled again and this broker's metadata is out of date. The deletion is repeated every
 * {@code seedlog.remote.sweep.interval.ms}, because uploads from a former leader may arrive late.
 */
final class DisabledTieringSweep {
    private static final Logger LOG = LoggerFactory.getLogger(DisabledTieringSweep.class);

    private final TierContext context;
    private final PartitionLog log;
    private final PartitionObjects objects;
    private final TaskSteps steps;
    private final int turnOffEpoch;

    DisabledTieringSweep(TierContext context, PartitionLog log) {
        this.context = context;
        this.log = log;
        this.objects = context.objectsOf(log.partition(), log.topicId());
        this.steps = new TaskSteps(context, "delete the remote segments of a topic with tiering disabled");
        this.turnOffEpoch = context.turnOffEpoch(log);
    }

    int turnOffEpoch() {
        return turnOffEpoch;
    }

    boolean isFailing() {
        return steps.isFailing();
    }

    void start() {
        StoredManifest.read(objects, steps, stored -> context.check.confirm(steps, isPassed -> {
            if (isPassed) {
                onRead(stored);
            } else {
                steps.retry(this::start);
            }
        }));
    }

    void stop() {
        steps.stop();
    }

    /** Empties the manifest before deleting. This fences former leaders, so no manifest refers to a deleted object. */
    private void onRead(StoredManifest stored) {
        if (stored.valid(turnOffEpoch) != null) {
            LOG.warn("Partition {}: {} was written after tiering was disabled. Its records are kept; set"
                    + " remote.storage.enable=true to serve them", log.partition(), objects.url());
            end();
        } else if (stored.leaderEpoch() >= turnOffEpoch) {
            abortUploads();
        } else {
            var disabled = new PartitionManifest(context.describeTopic(log), log.partition().partition(), turnOffEpoch,
                    stored.sequence(context.random) + 1, true, 0, RemoteSegments.emptyAt(log.logStartOffset()));
            objects.writeManifest(disabled, stored.unchanged(),
                    steps.thenOrRetry(version -> abortUploads(), this::start));
        }
    }

    private void abortUploads() {
        objects.store().abortUploads(objects.key(""), steps.then(aborted -> list(), error -> list()));
    }

    private void list() {
        objects.list(0, Long.MAX_VALUE, steps.thenOrRetry(listing -> delete(
                listing.stream().map(ListedObject::key).filter(this::isTurnedOff).toList().iterator()), this::start));
    }

    private boolean isTurnedOff(String key) {
        SegmentName name = SegmentName.ofKey(key);
        return name != null && name.leaderEpoch() < turnOffEpoch;
    }

    private void delete(Iterator<String> keys) {
        if (!keys.hasNext()) {
            end();
        } else if (context.check.isPassed()) {
            context.deleteObject(log.partition(), keys.next(), DeletionReason.TURNED_OFF,
                    steps.thenOrRetry(deleted -> delete(keys), this::start));
        } else {
            steps.retry(this::start);
        }
    }

    private void end() {
        steps.succeeded();
        steps.runIn(context.settings.sweepIntervalNanos(), this::start);
    }
}
