package dev.seedlog.sim.replay;

import static dev.seedlog.sim.replay.ScriptedRuns.result;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.report.SeedResult;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A replay says whether the violation of a file is still there. */
class ReplayTest {

    private static final String LOST = "lost-write";
    private static final PlanFile FAILED = PlanFile.of(ScriptedRuns.run(PlanGenerator.generate(7), LOST));

    /** Replays with changed code, whose runs have other hashes. */
    private static String afterAChange(Function<Plan, List<String>> kinds) {
        return conclusion(plan -> result(plan.withFaults(List.of()), kinds.apply(plan).toArray(String[]::new)));
    }

    private static String conclusion(Function<Plan, SeedResult> simulator) {
        return Replay.of(FAILED, simulator, 20).conclusion();
    }

    @Test
    void theSameCodeRepeatsTheRun() {
        assertEquals("The run is the same as the saved one.", conclusion(plan -> result(plan, LOST)));
    }

    @Test
    void aViolationCanSurviveAChange() {
        assertEquals("The code or the plan has changed, and lost-write is still there.",
                afterAChange(plan -> List.of("duplicate", LOST)));
    }

    @Test
    void aViolationThatOnlyTheTimingHidesIsFound() {
        assertEquals("The code or the plan has changed, and lost-write is still there, with :noise-seed 12.",
                afterAChange(plan -> plan.noiseSeed() == 12 ? List.of(LOST) : List.of()));
    }

    @Test
    void anotherViolationIsNoRepair() {
        assertEquals("The code or the plan has changed, and lost-write has become duplicate.",
                afterAChange(plan -> List.of("duplicate")));
    }

    @Test
    void aRepairPassesWithEachNoise() {
        assertEquals("The code or the plan has changed, and lost-write is gone: the plan passes with 20 noise seeds.",
                afterAChange(plan -> List.of()));
    }
}
