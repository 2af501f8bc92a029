package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The budgets of a node fit into its heap together. */
class HeapShareTest {
    private static final long HEAP_BYTES = 512L << 20;
    private static final long PART_BYTES = HEAP_BYTES / HeapShare.PARTS;

    @Test
    void theSharesAddUpToOneHeap() {
        assertEquals(HEAP_BYTES, sumOf(HeapShare.Kind.OWN) + sumOf(HeapShare.Kind.LENT));
        assertEquals(HEAP_BYTES, sumOf(HeapShare.Kind.DIRECT) + HeapShare.maxClientBytes(HEAP_BYTES)
                + HeapShare.CONTROLLER_CLIENTS.of(HEAP_BYTES) + HeapShare.NODES.of(HEAP_BYTES));
    }

    @Test
    void clientsReturnWhatStoredStateNeeds() {
        assertEquals(HEAP_BYTES / 2, HeapShare.clientBytes(HEAP_BYTES, 0));
        assertEquals(HEAP_BYTES / 2, HeapShare.clientBytes(HEAP_BYTES, 5 * PART_BYTES));
        assertEquals(HEAP_BYTES / 2 - 5 * PART_BYTES, HeapShare.clientBytes(HEAP_BYTES, 10 * PART_BYTES));
        assertEquals(HeapShare.CLIENTS.of(HEAP_BYTES), HeapShare.clientBytes(HEAP_BYTES, HEAP_BYTES));
    }

    private static long sumOf(HeapShare.Kind kind) {
        return Arrays.stream(HeapShare.values()).filter(share -> share.kind() == kind)
                .mapToLong(share -> share.of(HEAP_BYTES)).sum();
    }
}
