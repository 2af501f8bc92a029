package dev.seedlog.group;

import static java.util.Objects.requireNonNull;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.TopicsImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets the groups on a shard detect topic metadata changes cheaply. Applying a metadata delta takes time proportional
 * to the size of the delta and does not touch any group. Instead, each group checks the tracker's version number on its
 * next heartbeat.
 */
public final class TopicTracker {

    /** A pattern that has missed more new topics than this is matched against all topics. */
    private static final int MAX_CREATED_TOPICS = 1_024;

    private final Map<String, Long> hashes = new LinkedHashMap<>();
    private final ArrayDeque<String> created = new ArrayDeque<>();
    private MetadataImage image;
    private long version;
    private long createdCount;
    private long aclVersion;

    public TopicTracker(MetadataImage image) {
        this.image = image;
    }

    public TopicsImage topics() {
        return image.topics();
    }

    /** Rises when the {@link #hash} of any topic may have changed. Elections and ISR changes leave it alone. */
    public long version() {
        return version;
    }

    /** Rises when the ACLs change. */
    public long aclVersion() {
        return aclVersion;
    }

    /** The number of topics that were created so far. */
    public long createdCount() {
        return createdCount;
    }

    /** The names of the topics that were created since an earlier {@link #createdCount}; null if they are too many. */
    public @Nullable List<String> createdSince(long count) {
        long skipped = created.size() - (createdCount - count);
        return skipped < 0 ? null : created.stream().skip(skipped).toList();
    }

    public void onMetadata(MetadataDelta delta) {
        MetadataImage before = delta.before();
        image = delta.after();
        aclVersion += before.security().acls() == image.security().acls() ? 0 : 1;
        for (Uuid removed : delta.removedTopics()) {
            changed(before.topics().topic(removed));
        }
        Uuid lastCreated = null;
        for (TopicPartitionId id : delta.partitions()) {
            TopicImage topic = requireNonNull(topics().topic(id.topicId()));
            PartitionImage old = before.topics().partition(id.topicId(), id.partitionId());
            if (old == null || !old.replicas().equals(requireNonNull(topic.partition(id.partitionId())).replicas())) {
                changed(topic);
            }
            if (before.topics().topic(topic.id()) == null && !topic.id().equals(lastCreated)) {
                lastCreated = topic.id();
                created(topic.name());
            }
        }
        if (delta.brokers().stream().anyMatch(id -> !Objects.equals(rackOf(before, id), rackOf(image, id)))) {
            hashes.clear();
            version++;
        }
    }

    private void changed(@Nullable TopicImage topic) {
        if (topic != null) {
            hashes.remove(topic.name());
            version++;
        }
    }

    private void created(String name) {
        createdCount++;
        created.addLast(name);
        if (created.size() > MAX_CREATED_TOPICS) {
            created.removeFirst();
        }
    }

    /** The racks of a partition's replicas, sorted. A replica without a rack is left out. */
    public List<String> racks(TopicImage topic, int partition) {
        PartitionImage found = topic.partition(partition);
        List<String> racks = new ArrayList<>();
        for (int i = 0; found != null && i < found.replicas().size(); i++) {
            String rack = rackOf(image, found.replicas().getInt(i));
            if (rack != null) {
                racks.add(rack);
            }
        }
        Collections.sort(racks);
        return racks;
    }

    private static @Nullable String rackOf(MetadataImage image, int brokerId) {
        BrokerImage broker = image.cluster().broker(brokerId);
        return broker == null ? null : broker.rack();
    }

    /**
     * The MetadataHash of a group (KIP-1101). It equals Kafka's, so that either takes over the other's groups without a
     * rebalance.
     *
     * @param names the subscribed topics, sorted; those that do not exist are left out
     */
    public long hash(Collection<String> names) {
        HashStream64 stream = Hashing.xxh3_64().hashStream();
        boolean isEmpty = true;
        for (String name : names) {
            TopicImage topic = topics().topic(name);
            if (topic != null) {
                stream.putLong(hashes.computeIfAbsent(name, absent -> hash(topic)));
                isEmpty = false;
            }
        }
        return isEmpty ? 0 : stream.getAsLong();
    }

    /** XXH3-64 over a format byte, the id, the name, and the racks of each partition. */
    private long hash(TopicImage topic) {
        HashStream64 stream = Hashing.xxh3_64().hashStream().putByte((byte) 0)
                .putLong(topic.id().mostSignificantBits()).putLong(topic.id().leastSignificantBits())
                .putString(topic.name()).putInt(topic.partitionCount());
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            stream.putInt(partition);
            racks(topic, partition).forEach(rack -> stream.putInt(rack.length()).putString(rack));
        }
        return stream.getAsLong();
    }
}
