package dev.seedlog.testkit;

import dev.seedlog.base.LateInit;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.page.Page;
import dev.seedlog.sim.page.RunRecording;
import dev.seedlog.sim.replay.DeltaDebugging;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simjvm.agent.Agent;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which run of a simulated test to execute next. Each seed runs once, and a sample of the seeds runs a second
 * time to check determinism. After a failure, additional runs shrink the failure by removing faults that are not needed
 * to reproduce it. A final run records the events for the timeline viewer.
 */
final class Exploration {

    private static final int REPEAT_INTERVAL = 20;
    private static final int MAX_SHRINK_RUNS = 40;

    /** The purpose of the next run, with the suffix for the run's display name. */
    private enum State {
        EXPLORING(""), REPEATING(", repeated"), SHRINKING(", with fewer faults"), RECORDING(", report"), DONE("");

        private final String suffix;

        State(String suffix) {
            this.suffix = suffix;
        }
    }

    private final FailureReport report;
    private final ClusterSpec cluster;
    private final Iterator<FaultPlan> plans;
    private final boolean isOfProperty;
    private final long startNanos = System.nanoTime();
    private final Set<String> warnings = new HashSet<>();
    private State state = State.EXPLORING;
    private FaultPlan next;
    /** The outcome that the next run tries to reproduce or shrink. */
    @LateInit
    private Outcome reference;
    private DeltaDebugging<Integer> search = new DeltaDebugging<>(List.of());
    private @Nullable Page page;
    private int shrinkRuns;
    private int seeds;
    private int faults;
    private long hashSum;
    private boolean hasCompletedASeed;

    private Exploration(String name, ClusterSpec cluster, Iterator<FaultPlan> plans, boolean isOfProperty) {
        AgentOptions.require();
        this.report = new FailureReport(name, isOfProperty ? FaultPlan::toString : SeedOptions::repeating);
        this.cluster = cluster;
        this.plans = plans;
        this.isOfProperty = isOfProperty;
        this.next = plans.next();
    }

    static Exploration ofSeeds(String name, ClusterSpec cluster, int seeds) {
        return new Exploration(name, cluster, SeedOptions.plans(seeds), false);
    }

    /** Runs one plan, and leaves the shrinking to the caller. */
    static Exploration ofPlan(String name, ClusterSpec cluster, FaultPlan plan) {
        return new Exploration(name, cluster, List.of(plan).iterator(), true);
    }

    boolean hasNext() {
        return state != State.DONE;
    }

    String nextName() {
        return "seed " + next.seed() + state.suffix;
    }

    /** Whether the next run tries a failing seed with fewer faults. */
    boolean isShrinking() {
        return state == State.SHRINKING;
    }

    FailureReport report() {
        return report;
    }

    SimulatedRun prepare() {
        return new SimulatedRun(cluster, next, page == null ? null : new RunRecording(page));
    }

    void stop() {
        state = State.DONE;
    }

    /**
     * Takes the outcome of the prepared run.
     *
     * @throws AssertionError with the report, if the test has failed and no run follows
     */
    void accept(Outcome outcome) {
        outcome.diagnosis().warnings().stream().filter(warnings::add)
                .forEach(warning -> System.err.println("WARNING " + report.testName() + ": " + warning));
        if (state == State.SHRINKING) {
            onShrinkRun(outcome);
        } else if (outcome.failure() != null && (!outcome.failure().isShrinkable() || SimulatedJvm.isDebugged())) {
            throw report.ofFailure(outcome, null);
        } else if (state == State.EXPLORING) {
            onFirstRun(outcome);
        } else if (!outcome.repeats(reference)) {
            throw report.ofDifference(reference, outcome);
        } else if (state == State.RECORDING) {
            throw report.ofFailure(outcome, page);
        } else {
            nextSeed();
        }
    }

    private void onFirstRun(Outcome outcome) {
        reference = outcome;
        faults += outcome.faults().size();
        hashSum += outcome.hash();
        hasCompletedASeed |= outcome.failedAssumption() == null;
        boolean isSampled = (isOfProperty ? next.seed() : seeds++) % REPEAT_INTERVAL == 0;
        if (outcome.failure() != null) {
            search = new DeltaDebugging<>(isOfProperty || next.isShrunk() ? List.of() : next.numbers());
            nextCandidate();
        } else if (isSampled && !next.isShrunk() && !SimulatedJvm.isDebugged()) {
            state = State.REPEATING;
        } else {
            nextSeed();
        }
    }

    private void onShrinkRun(Outcome outcome) {
        if (outcome.failsLike(reference)) {
            reference = outcome;
            search.onFailed(outcome.plan().numbers());
        } else {
            search.onPassed();
        }
        nextCandidate();
    }

    private void nextCandidate() {
        if (search.proposal().isEmpty() || shrinkRuns++ == MAX_SHRINK_RUNS) {
            state = State.RECORDING;
            next = reference.plan();
            page = report.emptyPage(reference);
        } else {
            state = State.SHRINKING;
            next = reference.plan().without(search.proposal());
        }
    }

    private void nextSeed() {
        state = plans.hasNext() ? State.EXPLORING : State.DONE;
        if (hasNext()) {
            next = plans.next();
        } else if (!hasCompletedASeed) {
            throw Objects.requireNonNull(reference.failedAssumption());
        } else if (!isOfProperty) {
            System.out.printf(Locale.ROOT, "%s passed: seeds %d, random faults %d, %.1f s, %s, hash %016x%s%n",
                    report.testName(),
                    seeds, faults, (System.nanoTime() - startNanos) / 1e9, Agent.jdk(), hashSum,
                    SeedOptions.isSingleSeed() ? report.writeLog(reference) : "");
        }
    }
}
