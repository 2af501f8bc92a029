package dev.seedlog.sim.property;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.sim.draw.Fault;
import dev.seedlog.sim.draw.Fault.Scheduled;
import dev.seedlog.sim.draw.Fault.Timing;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * Turns the draws of the simulator into arbitraries that shrink. Each candidate costs a run of a cluster, so there are
 * few of them, and the boldest come first. jqwik's own shrinking of lists and numbers would need thousands of runs.
 */
final class Shrinking {
    private Shrinking() {
    }

    /** Lists of faults. They shrink by delta debugging (Zeller and Hildebrandt, 2002), then fault by fault. */
    static Arbitrary<List<Fault>> faults(Function<RandomSource, List<Fault>> draw) {
        return arbitrary(
                draw,
                faults -> Stream.concat(shorter(faults), simpler(faults)),
                faults -> ShrinkingDistance.of(faults.size(), faults.stream().mapToLong(Shrinking::details).sum()));
    }

    /** Workloads. They shrink client by client. */
    static Arbitrary<WorkloadPlan> workloads(Function<RandomSource, WorkloadPlan> draw) {
        return arbitrary(
                draw,
                workload -> workload.clientIds().stream().map(workload::withoutClient),
                workload -> ShrinkingDistance.of(workload.clientIds().size()));
    }

    /**
     * The list without all, a half, a quarter... of its faults. The latest ones go first, because their removal does
     * not change what happens before them.
     */
    private static Stream<List<Fault>> shorter(List<Fault> faults) {
        List<List<Fault>> candidates = new ArrayList<>();
        for (int chunk = faults.size(); chunk > 0; chunk /= 2) {
            for (int end = faults.size(); end > 0; end -= chunk) {
                List<Fault> rest = new ArrayList<>(faults);
                rest.subList(Math.max(0, end - chunk), end).clear();
                candidates.add(List.copyOf(rest));
            }
        }
        return candidates.stream();
    }

    private static Stream<List<Fault>> simpler(List<Fault> faults) {
        return IntStream.range(0, faults.size()).boxed().flatMap(index -> simpler(faults.get(index)).map(fault -> {
            List<Fault> changed = new ArrayList<>(faults);
            changed.set(index, fault);
            return List.copyOf(changed);
        }));
    }

    /** The fault with one detail less: at once, in variant 0, or with a rounder time or duration. */
    private static Stream<Fault> simpler(Fault fault) {
        if (!(fault instanceof Scheduled f)) {
            return Stream.of();
        }
        int atMs = rounder(f.atMs());
        int durationMs = rounder(f.durationMs());
        return Stream.<Fault>of(
                new Scheduled(f.kind(), f.target(), f.atMs(), f.durationMs(), Timing.AT_ONCE, f.variant()),
                new Scheduled(f.kind(), f.target(), f.atMs(), f.durationMs(), f.timing(), 0),
                new Scheduled(f.kind(), f.target(), atMs, f.durationMs(), f.timing(), f.variant()),
                new Scheduled(f.kind(), f.target(), f.atMs(), durationMs, f.timing(), f.variant()))
                .filter(candidate -> !candidate.equals(fault));
    }

    /** Rounds up to tenths of a second, and those to seconds. */
    private static int rounder(int ms) {
        int unit = ms % 100 == 0 ? 1_000 : 100;
        return (ms + unit - 1) / unit * unit;
    }

    /** The number of steps in which a fault can become simpler. */
    private static long details(Fault fault) {
        return simpler(fault).findFirst().map(next -> 1 + details(next)).orElse(0L);
    }

    private static <T> Arbitrary<T> arbitrary(
            Function<RandomSource, T> draw,
            Function<T, Stream<T>> candidates,
            Function<T, ShrinkingDistance> distance) {
        return Arbitraries.fromGenerator(
                random -> new Value<>(draw.apply(new SeededRandom(random.nextLong())), candidates, distance));
    }

    /** An immutable value, its smaller candidates, and its distance from the smallest one. */
    private record Value<T>(T value, Function<T, Stream<T>> candidates, Function<T, ShrinkingDistance> measure)
            implements Shrinkable<T> {
        @Override
        public Stream<Shrinkable<T>> shrink() {
            return candidates.apply(value).map(smaller -> new Value<>(smaller, candidates, measure));
        }

        @Override
        public ShrinkingDistance distance() {
            return measure.apply(value);
        }
    }
}
