package dev.seedlog.server.share;

import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.share.SharePartitionKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The share partitions that a shard has loaded. */
final class SharePartitions {

    private final ShareContext context;
    private final Map<SharePartitionKey, SharePartition> loaded = new LinkedHashMap<>();

    SharePartitions(ShareContext context) {
        this.context = context;
    }

    /** The share partition in the current leader epoch; null if it is not loaded. */
    @Nullable SharePartition find(SharePartitionKey key) {
        SharePartition partition = loaded.get(key);
        return partition != null && partition.checkEpoch() ? partition : null;
    }

    /** Like {@link #find}, but starts to load a partition that is absent. The caller must subscribe to it. */
    SharePartition findOrLoad(SharePartitionKey key, PartitionLeader leader, ClientInfo client) {
        SharePartition partition = find(key);
        if (partition == null) {
            partition = new SharePartition(context, key, leader, client, () -> loaded.remove(key));
            loaded.put(key, partition);
        }
        return partition;
    }

    /** A copy of the list, because an action may unload a partition. */
    List<SharePartition> all() {
        return List.copyOf(loaded.values());
    }
}
