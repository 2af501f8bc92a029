package dev.seedlog.sim.plan;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.plan.Fault.Timing;
import dev.seedlog.simworld.engine.SimFaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Generates a random list of faults, for both seeded runs and jqwik arbitraries. Each fault kind uses its own random
 * stream, so disabling one kind does not change the faults of the other kinds.
 */
public final class FaultGenerator {
    private static final long NANOS_PER_MS = 1_000_000;
    static final int VARIANTS = 100_000;

    private final RandomSource streams;
    private final FaultMix mix;
    private final FaultTargets targets;

    public FaultGenerator(RandomSource streams, FaultMix mix, FaultTargets targets) {
        this.streams = streams;
        this.mix = mix;
        this.targets = targets;
    }

    /**
     * Generates faults for an application's test cluster, in time order. The broker ids start at 1.
     *
     * @param meanNanos the mean time between two faults of each kind
     */
    public static List<Scheduled> ofBrokers(RandomSource random, Map<FaultKind, Long> meanNanos, int brokers,
            long maxDownNanos, long durationNanos) {
        List<Target> nodes = IntStream.rangeClosed(1, brokers).<Target>mapToObj(Target.Node::new).toList();
        return new FaultGenerator(random, new FaultMix(meanNanos, Map.of(), 0, maxDownNanos),
                new FaultTargets(nodes, nodes, List.of(), List.of(), List.of(), List.of()))
                .generate(durationNanos).stream().map(Scheduled.class::cast).toList();
    }

    /** A duration from 1 ms to {@code maxMs}, in milliseconds. Half of them are below a twentieth of that. */
    public static int mostlyShortMs(RandomSource random, int maxMs) {
        int bound =
                switch (random.nextInt(4)) {
                    case 0 -> maxMs;
                    case 1 -> Math.max(1, maxMs / 4);
                    default -> Math.max(1, maxMs / 20);
                };
        return 1 + random.nextInt(bound);
    }

    /**
     * Generates a run's faults: first the faults that last for the entire run, then the scheduled faults in time order.
     */
    public List<Fault> generate(long durationNanos) {
        List<Scheduled> scheduled = new ArrayList<>();
        for (FaultKind kind : FaultKind.values()) {
            scheduled.addAll(series(kind, kind.id(), durationNanos, random -> targets.generate(kind.scope(), random)));
        }
        scheduled.addAll(series(FaultKind.BIT_ROT, "metadata-rot", durationNanos, targets::generateMetadataLog));
        scheduled.sort(Comparator.comparingInt(Scheduled::atMs));
        List<Fault> faults = lasting();
        faults.addAll(scheduled);
        return List.copyOf(faults);
    }

    private List<Fault> lasting() {
        List<Fault> faults = new ArrayList<>();
        for (FaultKind kind : List.of(FaultKind.SLOW_PERIODS, FaultKind.CHUNKS)) {
            if (mix.permille(kind) > 0) {
                faults.add(new Fault.LinkCondition(kind, mix.permille(kind)));
            }
        }
        for (String id : RarePaths.ofThisBuild().forcible()) {
            int permille = SimFaults.generatePermille(streams.fork(id), mix.permille(FaultKind.RARE_PATHS));
            if (permille > 0) {
                faults.add(new Fault.RarePath(id, permille));
            }
        }
        return faults;
    }

    private List<Scheduled> series(
            FaultKind kind, String stream, long durationNanos, Function<RandomSource, Optional<Target>> target) {
        long meanNanos = mix.mean(kind);
        if (meanNanos == 0) {
            return List.of();
        }
        RandomSource random = streams.fork(stream);
        List<Scheduled> series = new ArrayList<>();
        for (long nanos = gap(random, meanNanos); nanos < durationNanos; nanos += gap(random, meanNanos)) {
            int atMs = (int) (nanos / NANOS_PER_MS);
            target.apply(random).ifPresent(generated -> series.add(fault(kind, generated, atMs, random)));
        }
        return series;
    }

    /** Between a tenth and about twice the mean, so that some faults follow closely. */
    private static long gap(RandomSource random, long meanNanos) {
        return meanNanos / 10 + meanNanos / 1_000 * random.nextInt(1_800);
    }

    private Scheduled fault(FaultKind kind, Target target, int atMs, RandomSource random) {
        int variant = kind.hasVariants() ? random.nextInt(VARIANTS) : 0;
        return new Scheduled(kind, target, atMs, durationMs(kind, random), timing(kind, random), variant);
    }

    private int durationMs(FaultKind kind, RandomSource random) {
        int maxDownMs = (int) (mix.maxDownNanos() / NANOS_PER_MS);
        return switch (kind) {
            case KILL, POWER_CUT, CLEAN_RESTART, LOST_DISK -> 1 + random.nextInt(maxDownMs);
            case CARELESS_OPERATOR -> maxDownMs;
            // Durations are uniformly distributed, because old records and the object store are rarely accessed.
            case BIT_ROT, MISDIRECTED_WRITE, STORE_OUTAGE, SLOW_STORE, BAD_STORE_READ, CORRUPT_OBJECT, WRONG_STORE ->
                    1 + random.nextInt(kind.maxDurationMs());
            default -> kind.hasDuration() ? mostlyShortMs(random, kind.maxDurationMs()) : 0;
        };
    }

    private Timing timing(FaultKind kind, RandomSource random) {
        if (!kind.hasTiming() || random.nextInt(Fault.CERTAIN_PERMILLE) >= mix.inTurnPermille()) {
            return Timing.IMMEDIATE;
        }
        return random.nextInt(2) == 0 ? Timing.AFTER_RARE_PATH : Timing.DURING_WRITE;
    }
}
