package dev.seedlog.request.memory;

import dev.seedlog.env.HeapReservation;

/** Gives a shard's {@link MemoryBudget} access to the node-wide heap accounting. */
public interface NodeHeap {
    /** Opens an empty reservation. */
    HeapReservation newReservation();

    /** The use of the budget has changed by much. Its limit may be changed within this call. */
    void onUsageChanged();
}
