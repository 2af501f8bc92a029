package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The budgets of a node fit into its heap together. */
class HeapBudgetTest {
    private static final long HEAP_BYTES = 512L << 20;
    private static final long PART_BYTES = HEAP_BYTES / HeapBudget.PARTS;

    @Test
    void theSharesAddUpToOneHeap() {
        assertEquals(HEAP_BYTES, sumOf(HeapBudget.Kind.OWN) + sumOf(HeapBudget.Kind.REUSABLE));
        assertTrue(HEAP_BYTES >= sumOf(HeapBudget.Kind.DIRECT) + HeapBudget.maxClientBytes(HEAP_BYTES)
                + HeapBudget.CONTROLLER_CLIENTS.of(HEAP_BYTES) + HeapBudget.NODES.of(HEAP_BYTES));
    }

    @Test
    void clientsReturnWhatStoredStateNeeds() {
        assertEquals(HEAP_BYTES / 2, HeapBudget.clientBytes(HEAP_BYTES, 0));
        assertEquals(HEAP_BYTES / 2, HeapBudget.clientBytes(HEAP_BYTES, 7 * PART_BYTES));
        assertEquals(HEAP_BYTES / 2 - 5 * PART_BYTES, HeapBudget.clientBytes(HEAP_BYTES, 12 * PART_BYTES));
        assertEquals(HeapBudget.CLIENTS.of(HEAP_BYTES), HeapBudget.clientBytes(HEAP_BYTES, HEAP_BYTES));
    }

    private static long sumOf(HeapBudget.Kind kind) {
        return Arrays.stream(HeapBudget.values()).filter(share -> share.kind() == kind)
                .mapToLong(share -> share.of(HEAP_BYTES)).sum();
    }
}
