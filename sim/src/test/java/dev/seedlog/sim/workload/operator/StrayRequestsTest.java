package dev.seedlog.sim.workload.operator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class StrayRequestsTest {

    /** The clock need not begin at 0. */
    private static final long LAST_RESPONSE_NANOS = -50;

    private final StrayRequests strays = new StrayRequests(10);

    @Test
    void aCompletedRequestMayApplyAgainForALimitedTime() {
        assertFalse(strays.isOver(1, LAST_RESPONSE_NANOS - 100), "a request is in flight");
        assertFalse(strays.isOver(0, LAST_RESPONSE_NANOS), "another broker may still forward the request");
        assertFalse(strays.isOver(0, LAST_RESPONSE_NANOS + 9));
        assertTrue(strays.isOver(0, LAST_RESPONSE_NANOS + 10));
    }

    @Test
    void theTimeStartsWithTheLastResponse() {
        assertFalse(strays.isOver(0, LAST_RESPONSE_NANOS - 20));
        assertFalse(strays.isOver(1, LAST_RESPONSE_NANOS - 1));
        assertFalse(strays.isOver(0, LAST_RESPONSE_NANOS));
        assertFalse(strays.isOver(0, LAST_RESPONSE_NANOS + 9));
        assertTrue(strays.isOver(0, LAST_RESPONSE_NANOS + 10));
    }
}
