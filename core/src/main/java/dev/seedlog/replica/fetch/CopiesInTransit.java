package dev.seedlog.replica.fetch;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Shards;

/**
 * Limits the heap used by records that one shard has copied for a client connected to another shard. The client's
 * memory budget is charged only after all shards have read their partitions, and a client can send hundreds of fetches
 * in one event loop iteration, so these copies need a separate limit.
 *
 * <p>A fetch never waits for more data while it holds copied records, so the memory is released quickly and the heap
 * limit is reached only briefly. A fetch that hits the limit omits the records that it would have had to copy.
 */
public final class CopiesInTransit {

    private final Shards shards;

    /** Creates one shard's handle to the node-wide counter. */
    public CopiesInTransit(Shards shards) {
        this.shards = shards;
    }

    public boolean hasSpace() {
        return shards.addTo(NodeTotal.COPIES, 0) < HeapBudget.CLIENTS.of(shards.memoryBytes());
    }

    void add(ShardFetchResult result) {
        change(result.heapBytes());
    }

    /** Subtracts the heap bytes of another shard's fetch result from the total. */
    public void remove(ShardFetchResult result) {
        change(-result.heapBytes());
    }

    /** Adjusts the total: positive when copies are sent to another shard, negative when they are consumed. */
    public void change(long bytes) {
        if (bytes != 0) {
            shards.addTo(NodeTotal.COPIES, bytes);
        }
    }
}
