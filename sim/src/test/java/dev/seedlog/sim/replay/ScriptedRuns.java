package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import java.util.Arrays;
import java.util.List;

/** Results that a test decides, in place of those of the simulator. */
public final class ScriptedRuns {

    private ScriptedRuns() {
    }

    /** The result of a plan with violations of these kinds. Its hash follows from its faults and its noise. */
    public static SeedResult result(Plan plan, String... kinds) {
        String hash = Integer.toHexString((plan.faults() + " " + plan.noiseSeed()).hashCode());
        return new SeedResult(plan.noiseSeed(), kinds.length == 0 ? Verdict.OK : Verdict.VIOLATED, 0, 0,
                new SeedResult.TraceMark(hash, new long[0]), new Totals(),
                Arrays.stream(kinds).map(kind -> new Violation(kind, "scripted", 0, List.of())).toList());
    }

    static Run run(Plan plan, String... kinds) {
        return new Run(plan, result(plan, kinds));
    }

    static PlanFile fileOf(Plan plan) {
        return PlanFile.of(run(plan));
    }
}
