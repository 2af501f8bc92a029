package dev.seedlog.sim.mutant;

import dev.seedlog.sim.fault.SingleFault;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.SeedRange;
import dev.seedlog.sim.run.SeedRun;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Runs seeds with the classes of its own class loader. Arguments and results only have types of the JDK. */
public final class VerdictOfSeed implements BiFunction<String, Long, String> {

    /** The seed's own focus and faults. All other runs have the focus {@code everything}. */
    static final String FOCUSED = "focused";
    /** All faults that a seed generated. */
    static final String ALL = "all";
    /** No faults. */
    static final String NONE = "none";
    /** No faults, and a second run, which must be the same. */
    static final String TWICE = "twice";

    @Override
    public String apply(String faults, Long seed) {
        return failureOf(run(faults, seed));
    }

    /** The verdict and the kinds of violations; empty if the seed passed. */
    static String failureOf(SeedResult result) {
        return result.verdict() == Verdict.OK ? "" : result.verdict() + ": " + result.violations().stream()
                .map(Violation::kind).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static SeedResult run(String faults, long seed) {
        return switch (faults) {
            case FOCUSED -> SeedRun.run(seed);
            case ALL -> SeedRun.run(PlanGenerator.generate(seed, Focus.EVERYTHING));
            case NONE -> SingleFault.run(seed, null);
            case TWICE -> SeedRange.compared(SingleFault.run(seed, null), SingleFault.run(seed, null));
            default -> SingleFault.run(seed, FaultKind.of(faults));
        };
    }
}
