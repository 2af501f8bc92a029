package dev.seedlog.sim.mutant;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * The program behind {@code ci/sim/benchmark.sh}, which measures how often unfiltered seeds detect a planted bug per
 * CPU hour. The method is described in specs/results/performance.md#simulator.
 */
public final class SeedBenchmark {
    private static final double MILLIS_PER_HOUR = Duration.ofHours(1).toMillis();

    private SeedBenchmark() {
    }

    /** The arguments are the name of a bug, the first seed, and the CPU time in seconds. The result is printed last. */
    public static void main(String[] arguments) {
        String name = arguments[0];
        long firstSeed = Long.parseLong(arguments[1]);
        Duration limit = Duration.ofSeconds(Long.parseLong(arguments[2]));
        Bug bug = Plant.find(name).orElseThrow(() -> new IllegalArgumentException("there is no bug " + name));
        BiFunction<String, Long, String> withBug = MutantWorld.with(bug);
        List<Long> failed = new ArrayList<>();
        long seed = firstSeed;
        for (; cpuTime().compareTo(limit) < 0; seed++) {
            String verdict = withBug.apply(VerdictOfSeed.FOCUSED, seed);
            if (!verdict.isEmpty()) {
                System.out.println("seed " + seed + " " + verdict);
                failed.add(seed);
            }
        }
        Duration used = cpuTime();
        long detections = failed.stream().filter(SeedBenchmark::passesWithoutBug).count();
        System.out.printf(Locale.ROOT, "%-28s %6d %6d %10d %12.0f%n", name, used.toSeconds(), seed - firstSeed,
                detections, detections * MILLIS_PER_HOUR / used.toMillis());
    }

    private static boolean passesWithoutBug(long seed) {
        String verdict = new VerdictOfSeed().apply(VerdictOfSeed.FOCUSED, seed);
        if (!verdict.isEmpty()) {
            System.out.println("seed " + seed + " also fails without the bug: " + verdict);
        }
        return verdict.isEmpty();
    }

    /** The CPU time of the entire process, including compilation and garbage collection. */
    private static Duration cpuTime() {
        return Duration.ofNanos(ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime());
    }
}
