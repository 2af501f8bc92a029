package dev.seedlog.replica.fetch;

import dev.seedlog.request.Principal;
import java.util.function.Consumer;

/** Forwards reads to the node's other shards, when a client on this shard fetches partitions that they own. */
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
     * Asks another shard to read its partitions.
     *
     * @param onResult called with an initial result without waiting for data, and with newer results while
     *     {@link ShardFetchResult#hasMore}
     * @return the id for {@link #cancel}
     */
    default long fetch(int shard, ShardFetchRequest request, Consumer<ShardFetchResult> onResult) {
        throw new IllegalStateException("there is no other shard");
    }

    /** Cancels a fetch. Results that still arrive are released. */
    default void cancel(int shard, long id) {
    }

    /** Called when a result's records have been dropped or charged to the client's memory budget. */
    default void onConsumed(ShardFetchResult result) {
    }

    /** Removes the state that another shard keeps for one of this shard's sessions. */
    default void endPart(int shard, int sessionId) {
    }

    /** Removes a session on another shard, if it belongs to the principal that is starting a new session here. */
    default void endSession(int sessionId, Principal principal) {
    }
}
