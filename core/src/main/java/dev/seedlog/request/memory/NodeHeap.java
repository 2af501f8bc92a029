package dev.seedlog.request.memory;

import dev.seedlog.env.HeapLoan;

/** The heap of the whole node, as the {@link MemoryBudget} of one shard sees it. */
public interface NodeHeap {
    /** Opens an empty loan. */
    HeapLoan newLoan();

    /** The use of the budget has changed by much. Its limit may be changed within this call. */
    void onUsageChanged();
}
