package dev.seedlog.sim.workload.plan;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicPlanTest {

    /**
     * Seed 24094300: a former controller without connections got a request for a partition that was added a second ago.
     */
    @Test
    void addedPartitionsMayBeUnknownToAController() {
        TopicPlan kept = new TopicPlan("t", 4, Map.of(), TopicPlan.Kind.KEPT);
        assertFalse(kept.mayBeUnknown(3));
        assertTrue(kept.mayBeUnknown(4));
        assertTrue(new TopicPlan("t", 4, Map.of(), TopicPlan.Kind.CHURNED).mayBeUnknown(3));
    }
}
