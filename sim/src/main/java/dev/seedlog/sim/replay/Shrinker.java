package dev.seedlog.sim.replay;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.SimplerPlans;
import dev.seedlog.sim.report.SeedResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Shrinks a failing plan while preserving a violation with the same {@link Cause} as the original run's first
 * violation. Shortens the run, removes faults and clients, and then tries {@link SimplerPlans}.
 *
 * <p>Every change shifts all later timing, so a candidate plan can pass by chance. When no candidate fails any more,
 * each candidate is retried with other noise seeds, which vary the timing. Shrinking is deterministic.
 */
public final class Shrinker {

    /** The numbers of noise seeds for each candidate, in the order of the passes. */
    private static final int[] NOISE_SEEDS = {1, 3};
    private static final long SECOND = Nanos.ofSeconds(1);

    /** Receives progress updates, and can stop the shrinking. */
    @FunctionalInterface
    public interface Observer {
        /**
         * Called before each run.
         *
         * @param best the smallest failing run so far
         * @param runs the number of runs so far
         * @return whether to continue
         */
        boolean beforeRun(Run best, int runs);
    }

    private final Function<Plan, SeedResult> simulator;
    private final Observer observer;
    private final String kind;
    private final String cause;
    private final Set<Plan> tried = new HashSet<>();
    private Run best;
    private int noiseSeeds;
    private int runs;
    private boolean isStopped;

    /**
     * Prepares the shrinking.
     *
     * @param failed a run with a violation
     * @param simulator runs a plan
     * @throws IllegalArgumentException if the run has no violation
     */
    public Shrinker(Run failed, Function<Plan, SeedResult> simulator, Observer observer) {
        this.kind = failed.firstViolation()
                .orElseThrow(() -> new IllegalArgumentException("a run without a violation cannot be shrunk"));
        this.cause = Cause.of(failed.result().violations().get(0));
        this.best = failed;
        this.simulator = simulator;
        this.observer = observer;
    }

    /** Shrinks until no candidate fails or the observer ends it, and returns the smallest failing run. */
    public Run shrink() {
        for (int seeds : NOISE_SEEDS) {
            noiseSeeds = seeds;
            Run before;
            do {
                before = best;
                removeTail();
                removeParts(Plan::faults, Shrinker::withoutFaults);
                removeParts(Plan::clientIds, SimplerPlans::withoutClients);
                simplify();
            } while (before != best && !isStopped);
        }
        return best;
    }

    /** The number of runs so far. */
    public int runs() {
        return runs;
    }

    /**
     * Finds the shortest failing duration, in whole seconds, by binary search. The noise seed is unchanged, so each
     * shorter run is a prefix of the original.
     */
    private void removeTail() {
        long passes = 0;
        long fails = (best.plan().settings().durationNanos() + SECOND - 1) / SECOND;
        while (fails - passes > 1) {
            long seconds = (passes + fails) / 2;
            if (failsAgain(SimplerPlans.endingAt(best.plan(), seconds * SECOND))) {
                fails = seconds;
            } else {
                passes = seconds;
            }
        }
    }

    private <T> void removeParts(Function<Plan, List<T>> parts, BiFunction<Plan, List<T>, Plan> without) {
        DeltaDebugging<T> search = new DeltaDebugging<>(parts.apply(best.plan()));
        while (!search.proposal().isEmpty()) {
            if (failsWithSomeNoise(without.apply(best.plan(), search.proposal()))) {
                search.onFailed(parts.apply(best.plan()));
            } else {
                search.onPassed();
            }
        }
    }

    private static Plan withoutFaults(Plan plan, List<Fault> removed) {
        List<Fault> rest = new ArrayList<>(plan.faults());
        removed.forEach(rest::remove);
        return plan.withFaults(rest);
    }

    /** Goes through the simplifications once. After a success, the next one is at the same place in the new list. */
    private void simplify() {
        int next = 0;
        List<Plan> candidates = SimplerPlans.of(best.plan());
        while (next < candidates.size()) {
            if (failsWithSomeNoise(candidates.get(next))) {
                candidates = SimplerPlans.of(best.plan());
            } else {
                next++;
            }
        }
    }

    private boolean failsWithSomeNoise(Plan candidate) {
        for (int i = 0; i < noiseSeeds; i++) {
            if (failsAgain(candidate.withNoiseSeed(candidate.noiseSeed() + i))) {
                return true;
            }
        }
        return false;
    }

    /** Runs a candidate, unless it was tried before, and keeps it if it fails. */
    private boolean failsAgain(Plan candidate) {
        if (isStopped || !tried.add(candidate)) {
            return false;
        }
        isStopped = !observer.beforeRun(best, runs);
        if (isStopped) {
            return false;
        }
        runs++;
        Run run = new Run(candidate, simulator.apply(candidate));
        boolean fails = run.result().violations().stream().map(Cause::of).anyMatch(cause::equals);
        if (fails) {
            best = run.withFirst(kind);
        }
        return fails;
    }
}
