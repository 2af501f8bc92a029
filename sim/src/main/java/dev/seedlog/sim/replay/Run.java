package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Violation;
import java.util.Comparator;
import java.util.Optional;

/**
 * A simulation plan, and the result of running it.
 *
 * @param plan the plan
 * @param result the run's result
 */
public record Run(Plan plan, SeedResult result) {

    /** The kind of the first violation in the report; empty if the run passed. */
    public Optional<String> firstViolation() {
        return result.violations().stream().map(Violation::kind).findFirst();
    }

    /** Whether the run has a violation of this kind. */
    public boolean shows(String kind) {
        return result.violations().stream().anyMatch(violation -> violation.kind().equals(kind));
    }

    /** This run with the violations of one kind first in its report. */
    Run withFirst(String kind) {
        return new Run(plan, result.evaluated(result.verdict(), result.violations().stream()
                .sorted(Comparator.comparing(violation -> !violation.kind().equals(kind))).toList()));
    }
}
