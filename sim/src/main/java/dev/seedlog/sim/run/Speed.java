package dev.seedlog.sim.run;

import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.report.SeedResult;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Measures simulator throughput, as events and virtual time per second on one core. The first third of the seeds is
 * ignored, because the JVM is warming up.
 */
public final class Speed {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int WARM_UP_PART = 3;

    private record Run(long seed, long events, long virtualNanos, long cpuNanos) {
    }

    private final List<Run> runs = new ArrayList<>();

    /** Adds a run; from any thread. */
    synchronized void add(SeedResult result, long cpuNanos) {
        runs.add(new Run(result.seed(), result.events(), result.virtualNanos(), cpuNanos));
    }

    /** Events per second of a core. */
    public synchronized double eventsPerSecond() {
        return warm().stream().mapToLong(Run::events).sum() / seconds();
    }

    /** Seconds of virtual time per second of a core. */
    public synchronized double virtualSecondsPerSecond() {
        return warm().stream().mapToLong(Run::virtualNanos).sum() / NANOS_PER_SECOND / seconds();
    }

    /** The number of runs and their CPU time in nanoseconds, including the warm-up, by the focus of their seeds. */
    public synchronized Map<Focus, LongSummaryStatistics> cpuNanosBy(LongFunction<Focus> focusOfSeed) {
        return runs.stream().collect(Collectors.groupingBy(run -> focusOfSeed.apply(run.seed()), TreeMap::new,
                Collectors.summarizingLong(Run::cpuNanos)));
    }

    private double seconds() {
        return Math.max(1, warm().stream().mapToLong(Run::cpuNanos).sum()) / NANOS_PER_SECOND;
    }

    private List<Run> warm() {
        return runs.subList(runs.size() / WARM_UP_PART, runs.size());
    }
}
