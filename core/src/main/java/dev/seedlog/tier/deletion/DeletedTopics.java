package dev.seedlog.tier.deletion;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Listing;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the data of deleted topics from the object store. Only the active broker with the lowest id does this work.
 *
 * <p>A topic counts as deleted if the cluster metadata contains a tombstone for it, or if the object store contains a
 * deletion marker for it. The marker is written before any object is removed, so that tools can see the deletion too. A
 * topic that is merely absent from the metadata is never removed, because the metadata may have been restored from a
 * backup.
 *
 * <p>Uploads from a former leader may reach the object store after the deletion. The marker is therefore kept until the
 * topic has had no objects for a full cleanup interval ({@code seedlog.remote.sweep.interval.ms}).
 */
public final class DeletedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    private final TierContext context;
    private final ObjectStoreCheck check;
    private final TaskSteps sweeping;
    /** The topics that have a deletion marker. A topic is identified by its folder name in the object store. */
    private final Set<String> marked = new TreeSet<>();
    /** The deleted topics that the running sweep has yet to finish, starting with the current topic. */
    private final Deque<String> unswept = new ArrayDeque<>();
    /** The time since which each deleted topic has had no objects. */
    private final Map<String, Long> emptySinceNanos = new TreeMap<>();
    private boolean isSweeping;
    /** Set if a topic was deleted after the running sweep started. */
    private boolean sweepsAgain;

    public DeletedTopics(TierContext context, ObjectStoreCheck check) {
        this.context = context;
        this.check = check;
        this.sweeping = new TaskSteps(context, "delete the objects of a topic");
    }

    public void start() {
        sweeping.runIn(context.settings().intervalNanos(), this::sweep);
    }

    public void stop() {
        sweeping.stop();
    }

    /** Requests a sweep after the deletion of a topic that may have data in the object store. */
    public void onDeleted() {
        sweepsAgain = true;
        if (!isSweeping) {
            sweeping.runIn(0, this::sweep);
        }
    }

    private void sweep() {
        sweepsAgain = false;
        unswept.clear();
        isSweeping = context.isFirstBroker() && check.isPassed();
        if (!isSweeping) {
            sweeping.runIn(context.settings().intervalNanos(), this::sweep);
            return;
        }
        Listing.all(context.store, BucketLayout.DELETED, sweeping.thenOrRetry(this::onMarkers, this::sweep));
    }

    private void onMarkers(List<ListedObject> markers) {
        marked.clear();
        markers.forEach(marker -> marked.add(marker.key().substring(BucketLayout.DELETED.length())));
        Listing.folders(context.store, BucketLayout.TOPICS, sweeping.thenOrRetry(this::onFolders, this::sweep));
    }

    private void onFolders(SortedSet<String> topics) {
        topics.removeIf(topic -> !hasTombstone(topic));
        topics.addAll(marked);
        topics.removeIf(this::exists);
        emptySinceNanos.keySet().retainAll(topics);
        unswept.addAll(topics);
        check.confirm(sweeping, isPassed -> {
            if (isPassed) {
                sweepTopic();
            } else {
                sweeping.retry(this::sweep);
            }
        });
    }

    private boolean hasTombstone(String topicPart) {
        Uuid id = BucketLayout.topicIdOf(topicPart);
        return id != null && context.metadata.image().storage().deletedTopics().contains(id);
    }

    /** Returns whether the topic still exists in this broker's metadata, which may lag or predate the marker. */
    private boolean exists(String topicPart) {
        Uuid id = BucketLayout.topicIdOf(topicPart);
        // Brokers never write a marker without a topic id, so leave such a key alone.
        return id == null || context.metadata.image().topics().topic(id) != null;
    }

    private void sweepTopic() {
        if (unswept.isEmpty()) {
            sweeping.succeeded();
            isSweeping = false;
            sweeping.runIn(sweepsAgain ? 0 : context.settings().sweepIntervalNanos(), this::sweep);
        } else if (!check.isPassed()) {
            sweep();
        } else if (!marked.contains(unswept.getFirst())) {
            context.store.put(BucketLayout.DELETED + unswept.getFirst(), BucketLayout.markerContent(),
                    PutCondition.NONE, sweeping.thenOrRetry(version -> {
                        marked.add(unswept.getFirst());
                        sweepTopic();
                    }, this::sweepTopic));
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
            // Delete manifests first, so that no manifest refers to a deleted object.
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
        if (emptyNanos >= context.settings().sweepIntervalNanos()) {
            keys.add(BucketLayout.DELETED + topic);
        }
        context.store.abortUploads(prefix(), sweeping.then(aborted -> delete(keys), error -> delete(keys)));
    }

    private void delete(Deque<String> keys) {
        if (keys.isEmpty()) {
            unswept.removeFirst();
            sweepTopic();
            return;
        } else if (!check.isPassed()) {
            sweep();
            return;
        }
        // Without the marker, a tool would mistake the remaining objects for a corrupt topic.
        Invariant.check(marked.contains(unswept.getFirst()), "tier-topic-marked",
                "an object of " + unswept.getFirst() + " is deleted before the topic has a marker");
        context.store.delete(keys.getFirst(), sweeping.then(deleted -> {
            sweeping.succeeded();
            keys.removeFirst();
            delete(keys);
        }, error -> {
            if (error.kind() == StoreError.Kind.REJECTED) {
                // A locked object must not block the cleanup of other topics. The next sweep retries this topic.
                keys.clear();
            }
            sweeping.retry(error, () -> delete(keys));
        }));
    }
}
