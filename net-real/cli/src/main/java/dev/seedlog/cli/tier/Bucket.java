package dev.seedlog.cli.tier;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.tier.StoreSession.Result;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BadObjectException;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.ClusterClaim;
import dev.seedlog.tier.bucket.Listing;
import dev.seedlog.tier.bucket.PartitionObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Provides blocking access to one cluster's tiered storage data in an object store. */
final class Bucket {

    private static final int MAX_MARKER_BYTES = 256;

    final StoreSession session;
    private final ObjectStoreConfig config;
    private final ObjectStore store;

    Bucket(StoreSession session, ObjectStoreConfig config) {
        this.session = session;
        this.config = config;
        this.store = session.<ObjectStore>call(done -> done.onSuccess(session.open(config))).get();
    }

    String url() {
        return config.url();
    }

    /**
     * The id of the cluster that writes here; null if none has claimed the location. For an unreadable claim, returns a
     * description instead, so that the topics can still be listed and restored.
     */
    @Nullable String owner() {
        byte[] claim = read(BucketLayout.CLUSTER, ClusterClaim.MAX_BYTES);
        try {
            return claim == null ? null : ClusterClaim.decode(claim).clusterId();
        } catch (BadObjectException e) {
            return "unknown (" + e.getMessage() + ")";
        }
    }

    /**
     * All topics that have objects or a marker, by name.
     *
     * @throws CommandFailure if no cluster has used the location, because it is probably misspelled
     */
    List<StoredTopic> topics() {
        SortedSet<String> parts = folders(BucketLayout.TOPICS);
        list(url(), BucketLayout.DELETED).forEach(key -> parts.add(key.key().substring(BucketLayout.DELETED.length())));
        List<StoredTopic> topics = new ArrayList<>();
        for (String part : parts) {
            Uuid id = BucketLayout.topicIdOf(part);
            if (id != null) {
                topics.add(new StoredTopic(this, part.substring(0, part.lastIndexOf("-" + id)), id));
            }
        }
        if (topics.isEmpty() && owner() == null) {
            throw CommandFailure.failed(url() + " has no object '" + BucketLayout.CLUSTER + "' and no topics; specify"
                    + " the location that a cluster used as its seedlog.remote.storage.url");
        }
        topics.sort(Comparator.comparing(StoredTopic::name));
        return topics;
    }

    /**
     * The topics with a name or an id.
     *
     * @throws CommandFailure if there is none
     */
    List<StoredTopic> find(String nameOrId) {
        List<StoredTopic> all = topics();
        List<StoredTopic> found = all.stream().filter(topic -> topic.isCalled(nameOrId)).toList();
        if (found.isEmpty()) {
            throw CommandFailure.failed(url() + " has no topic '" + nameOrId + "'"
                    + Spelling.hint(nameOrId, all.stream().map(StoredTopic::name).toList()));
        }
        return found;
    }

    /**
     * The topic with a name or an id. A deleted one counts only if there is no other.
     *
     * @throws CommandFailure if there is none, or more than one
     */
    StoredTopic findOne(String nameOrId) {
        List<StoredTopic> found = find(nameOrId);
        List<StoredTopic> kept = found.stream().filter(topic -> !topic.isDeleted()).toList();
        if (kept.size() > 1) {
            throw CommandFailure.usage(url() + " has " + kept.size() + " topics named '" + nameOrId
                    + "'; specify a topic id: "
                    + String.join(", ", kept.stream().map(topic -> topic.id().toString()).toList()));
        }
        return (kept.isEmpty() ? found : kept).get(0);
    }

    PartitionObjects objectsOf(TopicPartition partition, Uuid topicId) {
        return new PartitionObjects(store, BucketLayout.partitionPrefix(partition, topicId),
                url -> session.open(config.at(url)));
    }

    boolean hasMarker(String key) {
        return read(key, MAX_MARKER_BYTES) != null;
    }

    private byte @Nullable [] read(String key, int maxBytes) {
        Result<ObjectContent> content = session.call(done -> store.get(key, 0, maxBytes, done));
        return content.failedWith(StoreError.Kind.NOT_FOUND) ? null : content.get().bytes();
    }

    SortedSet<String> folders(String prefix) {
        return session.<SortedSet<String>>call(done -> Listing.folders(store, prefix, done)).get();
    }

    /** The objects below a prefix of any location that is reached as this one is. */
    List<ListedObject> list(String url, String prefix) {
        return session.<List<ListedObject>>call(done -> Listing.all(session.open(config.at(url)), prefix, done)).get();
    }
}
