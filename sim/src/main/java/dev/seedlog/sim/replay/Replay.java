package dev.seedlog.sim.replay;

import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.report.SeedResult;
import java.util.function.Function;

/**
 * Runs the plan of a file, and compares the outcome with the one in the file.
 *
 * <p>A change of the code or of the plan shifts the timing of a run, which can hide a violation that is not mended. So
 * a run that differs from the saved one and passes is repeated with other noise.
 *
 * @param run the run that shows a violation, or else the one with the noise of the file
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

    /** A changed check judges the same trace differently. */
    private static boolean hasNewVerdict(PlanFile file, Run run) {
        return file.violation() == null ? run.firstViolation().isPresent() : !run.shows(file.violation());
    }

    private static Run ordered(Run run, PlanFile file) {
        return file.violation() == null ? run : run.withFirst(file.violation());
    }
}
