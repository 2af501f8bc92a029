package dev.seedlog.replica.fetch;

import dev.seedlog.base.HeapShare;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Shards;

/**
 * Limits the records that shards have copied into the heap for the clients of other shards. A client is only charged
 * when all shards have read, and it may send hundreds of fetches in one turn.
 *
 * <p>No fetch waits for more data while it has a copy. So the limit is reached only briefly, and a fetch that meets it
 * returns without such records.
 */
public final class CopiesInTransit {

    private final Shards shards;

    /** One shard's access to the node's total. */
    public CopiesInTransit(Shards shards) {
        this.shards = shards;
    }

    public boolean hasRoom() {
        return shards.addTo(NodeTotal.COPIES, 0) < HeapShare.CLIENTS.of(shards.memoryBytes());
    }

    void add(ShardFetchResult result) {
        change(result.heapBytes());
    }

    /** Stops counting the result of another shard. */
    public void remove(ShardFetchResult result) {
        change(-result.heapBytes());
    }

    /** Counts copies that begin their way, or with a negative number end it. */
    public void change(long bytes) {
        if (bytes != 0) {
            shards.addTo(NodeTotal.COPIES, bytes);
        }
    }
}
