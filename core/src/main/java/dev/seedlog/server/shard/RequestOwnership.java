package dev.seedlog.server.shard;

import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.server.pipeline.ShardOwnership;
import org.jspecify.annotations.Nullable;

/** Finds the shard that owns a partition or runs the coordinator for a key. */
public final class RequestOwnership implements ShardOwnership {

    private final PartitionOwners owners;
    private final PartitionOwnership partitions;
    private final MetadataView metadata;

    public RequestOwnership(PartitionOwners owners, MetadataView metadata) {
        this.owners = owners;
        this.partitions = new PartitionOwnership(owners, metadata);
        this.metadata = metadata;
    }

    @Override
    public int self() {
        return owners.self();
    }

    @Override
    public int shards() {
        return owners.count();
    }

    @Override
    public int ofPartition(Uuid topicId, @Nullable String topic, int partition) {
        return partitions.of(topicId, topic, partition);
    }

    @Override
    public int ofCoordinator(String topic, String key) {
        int partition = CoordinatorRuntime.partitionFor(metadata.image(), topic, key);
        return partition == CoordinatorRuntime.NO_PARTITION ? owners.self() : owners.of(topic, partition);
    }
}
