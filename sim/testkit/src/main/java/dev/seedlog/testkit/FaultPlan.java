package dev.seedlog.testkit;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Everything that decides one run of a test: a seed, and which of the faults that it draws are injected. */
public final class FaultPlan {

    private final long seed;
    /** The numbers of the injected faults, from 1; null for all. */
    private final @Nullable List<Integer> kept;
    /** Only a run tells how many faults the test draws. jqwik reads this to shrink the plan. */
    private volatile int drawnCount;

    private FaultPlan(long seed, @Nullable List<Integer> kept) {
        this.seed = seed;
        this.kept = kept;
    }

    /** A seed with all of its faults. */
    public static FaultPlan of(long seed) {
        return new FaultPlan(seed, null);
    }

    /** The same seed with only the faults that have these numbers in a report. */
    public FaultPlan only(List<Integer> numbers) {
        return new FaultPlan(seed, List.copyOf(numbers));
    }

    long seed() {
        return seed;
    }

    boolean isShrunk() {
        return kept != null;
    }

    /** Notes that a run has drawn a fault, and returns whether to inject it. */
    boolean admits(int number) {
        drawnCount = Math.max(drawnCount, number);
        return kept == null || kept.contains(number);
    }

    /** The numbers of the injected faults, after a run. */
    List<Integer> numbers() {
        return kept != null ? kept : IntStream.rangeClosed(1, drawnCount).boxed().toList();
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
