package dev.seedlog.sim.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the plans of each focus contain its subject. */
class FocusTest {
    @Test
    void cellsAreProbabilitiesRangesOrLists() {
        assertEquals(List.of(1, 0, 0), FocusTable.parseCell("1/3"));
        assertEquals(30, Collections.frequency(FocusTable.parseCell("30%"), 1));
        assertEquals(List.of(2, 3, 4), FocusTable.parseCell("2-4"));
        assertEquals(List.of(1, 3, 3), FocusTable.parseCell("1,3,3"));
    }

    @Test
    void seedsChooseEveryFocus() {
        assertEquals(Focus.values().length, LongStream.range(0, 1_000).mapToObj(Focus::of).distinct().count());
    }

    @ParameterizedTest
    @EnumSource
    void mostPlansContainTheSubjectOfTheirFocus(Focus focus) {
        long matches = LongStream.range(0, 40).filter(seed -> contains(PlanGenerator.generate(seed, focus), focus))
                .count();

        assertTrue(matches >= 30, matches + " of 40 plans");
    }

    private static boolean contains(Plan plan, Focus focus) {
        SimTopology topology = plan.topology();
        return switch (focus) {
            case EVERYTHING -> !plan.settings().hasShortTimeouts();
            case LARGE -> topology.nodes().brokers().size() >= 5 && topology.racks() == 3;
            case REPLICATION -> topology.replicas() > 1;
            case RAFT -> topology.nodes().controllers().size() >= 3;
            case LOG -> plan.has(FaultKind.KILL) || plan.has(FaultKind.POWER_CUT);
            case GROUPS -> plan.workload().has(MemberPlan.class);
            case TRANSACTIONS -> plan.workload().has(TransactionPlan.Writer.class);
            case SHARE_GROUPS -> plan.workload().has(WorkerPlan.class);
            case TIERING -> plan.settings().node().containsKey(RunSettings.STORE_URL);
            case OVERLOAD -> OptionalClient.of(plan).contains(OptionalClient.HOSTILE);
        };
    }
}
