package dev.seedlog.server.shard;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.replica.storage.PartitionOwners;
import org.jspecify.annotations.Nullable;

/** Finds the shard that owns a partition, given the topic's id or name. */
public final class PartitionOwnership {

    private final PartitionOwners owners;
    private final MetadataView metadata;

    /** Uses this shard's metadata to convert ids to names. */
    public PartitionOwnership(PartitionOwners owners, MetadataView metadata) {
        this.owners = owners;
        this.metadata = metadata;
    }

    /** The number of this shard. */
    public int self() {
        return owners.self();
    }

    /** The number of shards. */
    public int shards() {
        return owners.count();
    }

    /**
     * The shard of a partition; this shard if the topic does not exist.
     *
     * @param topic null or empty in requests with topic ids
     */
    public int of(Uuid topicId, @Nullable String topic, int partition) {
        if (topic != null && !topic.isEmpty()) {
            return owners.of(topic, partition);
        }
        TopicImage known = metadata.image().topics().topic(topicId);
        return known == null ? owners.self() : owners.of(known.name(), partition);
    }
}
