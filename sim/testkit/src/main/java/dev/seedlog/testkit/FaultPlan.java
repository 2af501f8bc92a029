package dev.seedlog.testkit;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one reproducible run of a simulated test. A plan consists of a seed, from which the random faults are
 * generated, and the subset of those faults to inject.
 */
public final class FaultPlan {

    private final long seed;
    /** The numbers of the injected faults, from 1; null for all. */
    private final @Nullable List<Integer> kept;
    /** The number of generated faults, which is known only after a run. jqwik uses it to shrink the plan. */
    private volatile int generatedCount;

    private FaultPlan(long seed, @Nullable List<Integer> kept) {
        this.seed = seed;
        this.kept = kept;
    }

    /** Returns a plan that injects all faults generated from the seed. */
    public static FaultPlan of(long seed) {
        return new FaultPlan(seed, null);
    }

    /** Returns a plan with the same seed that injects only the given faults, numbered as in the failure report. */
    public FaultPlan only(List<Integer> numbers) {
        return new FaultPlan(seed, List.copyOf(numbers));
    }

    long seed() {
        return seed;
    }

    boolean isShrunk() {
        return kept != null;
    }

    /** Records that a run has generated a fault, and returns whether to inject it. */
    boolean admits(int number) {
        generatedCount = Math.max(generatedCount, number);
        return kept == null || kept.contains(number);
    }

    /** The numbers of the injected faults, after a run. */
    List<Integer> numbers() {
        return kept != null ? kept : IntStream.rangeClosed(1, generatedCount).boxed().toList();
    }

    FaultPlan without(List<Integer> removed) {
        return only(numbers().stream().filter(number -> !removed.contains(number)).toList());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FaultPlan plan && seed == plan.seed && Objects.equals(kept, plan.kept);
    }

    @Override
    public int hashCode() {
        return Objects.hash(seed, kept);
    }

    /** The Java expression that creates this plan. */
    @Override
    public String toString() {
        return "FaultPlan.of(" + seed + ")" + (kept == null ? ""
                : kept.stream().map(String::valueOf).collect(Collectors.joining(", ", ".only(List.of(", "))")));
    }
}
