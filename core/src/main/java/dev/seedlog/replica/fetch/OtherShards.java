package dev.seedlog.replica.fetch;

import dev.seedlog.request.Principal;
import java.util.function.Consumer;

/** The other shards of this node. They own some of the partitions that clients of this shard fetch. */
public interface OtherShards {

    /** A node with one shard. */
    OtherShards NONE = new OtherShards() {
    };

    /** The owner is this shard, or the partition does not exist. */
    int HERE = -1;

    /** The number of shards, including this one. */
    default int count() {
        return 1;
    }

    /** The number of the other shard that owns a partition, or {@link #HERE}. */
    default int ownerOf(FetchTarget target) {
        return HERE;
    }

    /**
     * Lets another shard read its partitions.
     *
     * @param onResult called with a first result at once, and with newer ones while {@link ShardFetchResult#hasMore}
     * @return the id for {@link #cancel}
     */
    default long fetch(int shard, ShardFetchRequest request, Consumer<ShardFetchResult> onResult) {
        throw new IllegalStateException("there is no other shard");
    }

    /** Cancels a fetch. Results that still arrive are released. */
    default void cancel(int shard, long id) {
    }

    /** The records of a result were dropped, or are charged to their client from now on. */
    default void onConsumed(ShardFetchResult result) {
    }

    /** Removes another shard's part of a session of this one. */
    default void endPart(int shard, int sessionId) {
    }

    /** Removes a session of another shard, if it belongs to the principal that starts a new one here. */
    default void endSession(int sessionId, Principal principal) {
    }
}
