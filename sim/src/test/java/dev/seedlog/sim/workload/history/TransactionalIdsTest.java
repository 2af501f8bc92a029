package dev.seedlog.sim.workload.history;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TransactionalIdsTest {

    private final TransactionalIds ids = new TransactionalIds();

    @Test
    void aLaterProducerFencesTheEarlierOne() {
        TransactionalIds.Owner first = ids.add("payments");
        first.hasSession();
        ids.add("refunds");
        assertFalse(first.hasRival());
        TransactionalIds.Owner second = ids.add("payments");
        assertTrue(first.hasRival());
        assertFalse(second.hasRival());
    }

    /** Its request may arrive last. */
    @Test
    void anEarlierProducerWithoutASessionFencesTheLaterOne() {
        ids.add("payments");
        assertTrue(ids.add("payments").hasRival());
    }
}
