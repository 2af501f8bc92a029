package dev.seedlog.tier;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Listing;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the objects of deleted topics. Each broker that sees a deletion in the metadata writes a marker, and the
 * active broker with the lowest id deletes what the markers name. A topic without a marker is never deleted: the
 * metadata may lack it because it was lost, or restored from a backup.
 *
 * <p>A former leader's writes may arrive late. So a marker stays until its topic has been empty for a sweep interval.
 */
final class DeletedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    private final TierContext context;
    private final int brokerId;
    private final TaskSteps marking;
    private final TaskSteps sweeping;
    private final Deque<String> unmarked = new ArrayDeque<>();
    private final Deque<String> unswept = new ArrayDeque<>();
    private final Map<String, Long> emptySinceNanos = new TreeMap<>();
    private boolean isSweeping;
    private boolean sweepsAgain;

    DeletedTopics(TierContext context, int brokerId) {
        this.context = context;
        this.brokerId = brokerId;
        this.marking = new TaskSteps(context, "mark a topic as deleted");
        this.sweeping = new TaskSteps(context, "delete the objects of a topic");
    }

    void start() {
        sweeping.runIn(context.settings.intervalNanos(), this::sweep);
    }

    void stop() {
        marking.stop();
        sweeping.stop();
    }

    void onDeleted(TopicImage topic) {
        unmarked.add(BucketLayout.topicPart(topic.name(), topic.id()));
        if (unmarked.size() == 1) {
            mark();
        }
    }

    private void mark() {
        if (!context.check.isPassed()) {
            marking.retry(this::mark);
            return;
        }
        context.store.put(BucketLayout.DELETED + unmarked.getFirst(), BufferSlice.of(new byte[] {'\n'}),
                PutCondition.NONE, marking.thenOrRetry(version -> {
                    marking.succeeded();
                    unmarked.removeFirst();
                    sweepsAgain = true;
                    if (!unmarked.isEmpty()) {
                        mark();
                    } else if (!isSweeping) {
                        sweep();
                    }
                }, this::mark));
    }

    private void sweep() {
        ClusterImage cluster = context.metadata.image().cluster();
        boolean isFirst = cluster.brokers().keySet().stream().filter(cluster::isActive).findFirst()
                .orElse(-1) == brokerId;
        sweepsAgain = false;
        isSweeping = isFirst && context.check.isPassed();
        if (!isSweeping) {
            sweeping.runIn(context.settings.intervalNanos(), this::sweep);
            return;
        }
        sweeping.cancelScheduled();
        Listing.all(context.store, BucketLayout.DELETED, sweeping.thenOrRetry(markers -> {
            markers.forEach(marker -> unswept.add(marker.key().substring(BucketLayout.DELETED.length())));
            emptySinceNanos.keySet().retainAll(new TreeSet<>(unswept));
            unswept.removeIf(this::exists);
            sweepTopic();
        }, this::sweep));
    }

    /** This broker's metadata may lag, or be older than the marker. */
    private boolean exists(String topicPart) {
        Uuid id = BucketLayout.topicIdOf(topicPart);
        // No broker has written a marker without an id.
        return id == null || context.metadata.image().topics().topic(id) != null;
    }

    private void sweepTopic() {
        sweeping.succeeded();
        if (unswept.isEmpty()) {
            isSweeping = false;
            sweeping.runIn(sweepsAgain ? 0 : context.settings.sweepIntervalNanos(), this::sweep);
        } else {
            Listing.all(context.store, prefix(), sweeping.thenOrRetry(this::onListed, this::sweepTopic));
        }
    }

    private String prefix() {
        return BucketLayout.TOPICS + unswept.getFirst() + "/";
    }

    private void onListed(List<ListedObject> objects) {
        String topic = unswept.getFirst();
        Deque<String> keys = new ArrayDeque<>();
        for (ListedObject object : objects) {
            // Manifests go first, so that none lists a deleted object.
            if (SegmentName.ofKey(object.key()) == null) {
                keys.addFirst(object.key());
            } else {
                keys.addLast(object.key());
            }
        }
        if (!keys.isEmpty()) {
            context.env.probes().hit("tier.topic.deleted");
            LOG.info("Deleting the {} objects in {}/{}, whose topic was deleted", keys.size(), context.store.url(),
                    prefix());
            emptySinceNanos.remove(topic);
        }
        long emptyNanos = context.nowNanos() - emptySinceNanos.computeIfAbsent(topic, first -> context.nowNanos());
        if (emptyNanos >= context.settings.sweepIntervalNanos()) {
            keys.add(BucketLayout.DELETED + topic);
        }
        context.store.abortUploads(prefix(), sweeping.then(aborted -> delete(keys), error -> delete(keys)));
    }

    private void delete(Deque<String> keys) {
        if (keys.isEmpty()) {
            unswept.removeFirst();
            sweepTopic();
            return;
        }
        context.store.delete(keys.getFirst(), sweeping.then(deleted -> {
            sweeping.succeeded();
            keys.removeFirst();
            delete(keys);
        }, error -> {
            if (error.kind() == StoreError.Kind.REJECTED) {
                // A locked object must not keep those of other topics. The next sweep tries this topic again.
                keys.clear();
            }
            sweeping.retry(error, () -> delete(keys));
        }));
    }
}
