package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.SeedResult;
import java.util.function.Function;

/**
 * Runs a saved plan and compares the outcome with the outcome recorded in the plan file.
 *
 * <p>Changing the code or the plan shifts the timing of a run, which can hide a bug that has not been fixed. If a run
 * passes but differs from the saved run, it is therefore repeated with other noise seeds, which vary the timing.
 *
 * @param run the run that shows a violation, or else the run with the saved noise seed
 * @param conclusion the comparison, as a sentence
 */
public record Replay(Run run, String conclusion) {

    /**
     * Replays a file.
     *
     * @param simulator runs a plan
     * @param noiseSeeds the number of noise seeds to try, at least 1
     */
    public static Replay of(PlanFile file, Function<Plan, SeedResult> simulator, int noiseSeeds) {
        Run first = new Run(file.plan(), simulator.apply(file.plan()));
        if (first.result().trace().hex().equals(file.hash()) && !hasNewVerdict(file, first)) {
            return new Replay(ordered(first, file), "The run is the same as the saved one.");
        }
        String kind = file.violation();
        if (kind == null) {
            return new Replay(first, file.hash() == null ? "The plan has " + PlanSize.of(file.plan()) + "."
                    : "The run differs from the saved one, which passed: the code or the plan has changed.");
        }
        Run run = first;
        for (int i = 1; i < noiseSeeds && run.firstViolation().isEmpty(); i++) {
            Plan other = file.plan().withNoiseSeed(file.noiseSeed() + i);
            run = new Run(other, simulator.apply(other));
        }
        String changed = "The code or the plan has changed, and " + kind;
        if (run.firstViolation().isEmpty()) {
            return new Replay(first, changed + " is gone: the plan passes with " + noiseSeeds + " noise seed"
                    + (noiseSeeds == 1 ? "." : "s."));
        }
        return new Replay(ordered(run, file),
                changed + (run.shows(kind) ? " is still there" : " has become " + run.firstViolation().get())
                        + (run == first ? "." : ", with :noise-seed " + run.plan().noiseSeed() + "."));
    }

    /** Whether the same trace now gets a different verdict, which means that a check has changed. */
    private static boolean hasNewVerdict(PlanFile file, Run run) {
        return file.violation() == null ? run.firstViolation().isPresent() : !run.shows(file.violation());
    }

    private static Run ordered(Run run, PlanFile file) {
        return file.violation() == null ? run : run.withFirst(file.violation());
    }
}
