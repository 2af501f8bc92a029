package dev.seedlog.sim.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StormPlanTest {

    private static final long MINUTE = 60_000_000_000L;
    private static final Set<StormFault> ALL = EnumSet.allOf(StormFault.class);

    private static StormPlan plan(long seed, int nodes, Set<StormFault> kinds) {
        return StormPlan.generate(seed, nodes, 2 * MINUTE, kinds, nodes);
    }

    @Test
    void equalSeedsAreEqualPlansAndOthersAreNot() {
        assertEquals(plan(7, 3, ALL), plan(7, 3, ALL));
        assertNotEquals(plan(7, 3, ALL), plan(8, 3, ALL));
    }

    @Test
    void everyKindOfFaultIsGeneratedWithinTwentySeeds() {
        Set<StormFault> seen = EnumSet.noneOf(StormFault.class);
        for (long seed = 1; seed <= 20; seed++) {
            plan(seed, 3, ALL).faults().forEach(planned -> seen.add(planned.fault()));
        }
        assertEquals(ALL, seen);
    }

    @Test
    void faultsAreWithinTheTimeAndNameExistingNodes() {
        for (long seed = 1; seed <= 50; seed++) {
            int nodes = 1 + (int) (seed % 5);
            List<PlannedFault> faults = plan(seed, nodes, ALL).faults();
            assertTrue(faults.size() >= 5, "seed " + seed + " has " + faults.size());
            for (PlannedFault planned : faults) {
                assertTrue(planned.atNanos() < 2 * MINUTE && planned.lengthNanos() < MINUTE, planned.toString());
                assertTrue(planned.node() >= 1 && planned.node() <= nodes, planned.toString());
                assertTrue(planned.peer() >= Parties.ALL && planned.peer() <= nodes + 1, planned.toString());
                boolean betweenNodes = planned.fault() == StormFault.PARTITION
                        || planned.fault() == StormFault.ONE_WAY_PARTITION;
                assertTrue(!betweenNodes || planned.peer() != planned.node() && planned.peer() != 0,
                        planned.toString());
                assertTrue(planned.fault() != StormFault.FULL_DISK || planned.node() == nodes, planned.toString());
            }
        }
    }

    @Test
    void kindsThatAreLeftOutDoNotHappen() {
        Set<StormFault> kinds = EnumSet.of(StormFault.KILL, StormFault.PAUSE);
        assertEquals(kinds, plan(3, 3, kinds).faults().stream().map(PlannedFault::fault).collect(Collectors.toSet()));
        assertTrue(plan(3, 3, EnumSet.noneOf(StormFault.class)).faults().isEmpty());
    }
}
