package dev.seedlog.sim.run;

import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Totals.Count;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** Runs many seeds, sequentially or in parallel, and adds up their results. A {@link RunGuard} watches each run. */
public final class SeedRange {

    private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();
    /** One seed in this many runs twice. */
    private static final int TWICE_EVERY = 50;
    private static final int WAITING_PER_JOB = 4;

    private final long first;
    private final long last;
    private final int jobs;
    private final boolean verifyDeterminism;
    private final BooleanSupplier timeIsUp;
    private final Totals totals = new Totals();
    private final Speed speed = new Speed();
    private final List<SeedResult> bad = new ArrayList<>();
    private final List<long[]> worths = new ArrayList<>();
    private int exitStatus;
    private boolean stopsAtFirstBad;

    /**
     * A range of seeds, both ends included.
     *
     * @param jobs the number of parallel runs
     * @param verifyDeterminism whether one seed in 50 runs twice
     */
    public SeedRange(long first, long last, int jobs, boolean verifyDeterminism) {
        this(first, last, jobs, verifyDeterminism, () -> false);
    }

    /** A range that starts no seed after {@code timeIsUp}. */
    public SeedRange(long first, long last, int jobs, boolean verifyDeterminism, BooleanSupplier timeIsUp) {
        this.first = first;
        this.last = last;
        this.jobs = jobs;
        this.verifyDeterminism = verifyDeterminism;
        this.timeIsUp = timeIsUp;
    }

    /** Ends the range at the first seed with a violation. */
    public void stopAtFirstBad() {
        stopsAtFirstBad = true;
    }

    /**
     * Runs all seeds.
     *
     * @param run runs one seed
     * @param results receives each result, in order
     */
    public void run(LongFunction<SeedResult> run, Consumer<SeedResult> results) {
        ExecutorService pool = Executors.newFixedThreadPool(jobs);
        RunGuard guard = new RunGuard(jobs, RunGuard.MAX_CPU_TIME);
        Deque<Future<Optional<SeedResult>>> running = new ArrayDeque<>();
        try {
            long next = first;
            while (next <= last || !running.isEmpty()) {
                while (next <= last && running.size() < WAITING_PER_JOB * jobs) {
                    long seed = next++;
                    running.add(pool.submit(() -> timeIsUp.getAsBoolean() ? Optional.empty()
                            : Optional.of(guard.run(seed, () -> runOne(seed, run)))));
                }
                SeedResult result = running.remove().get().orElse(null);
                if (result == null) {
                    return;
                }
                take(result);
                results.accept(result);
                if (stopsAtFirstBad && !bad.isEmpty()) {
                    return;
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            pool.shutdownNow();
        }
    }

    private SeedResult runOne(long seed, LongFunction<SeedResult> run) {
        long before = CPU.getCurrentThreadCpuTime();
        SeedResult result = run.apply(seed);
        speed.add(result, CPU.getCurrentThreadCpuTime() - before);
        if (!verifyDeterminism || Math.floorMod(seed, TWICE_EVERY) != 0) {
            return result;
        }
        return compared(result, run.apply(seed));
    }

    /** The result of a seed that ran twice: the first one, or a violation if the hashes differ. */
    public static SeedResult compared(SeedResult result, SeedResult again) {
        if (again.trace().hex().equals(result.trace().hex())) {
            return result;
        }
        int same = Arrays.mismatch(result.trace().checkpoints(), again.trace().checkpoints());
        String where = same < 0 ? "after the last full block of 1,000 entries" : "in entries " + same * 1000L + " to "
                + (same + 1) * 1000L;
        return result.evaluated(Verdict.NONDETERMINISTIC, List.of(new Violation("nondeterminism",
                "a second run had the hash " + again.trace().hex() + "; the runs diverge " + where + " of the trace",
                result.virtualNanos(), List.of())));
    }

    private void take(SeedResult result) {
        totals.add(result.totals());
        worths.add(new long[] {result.virtualNanos(), result.totals().get(Count.OPERATIONS),
            result.totals().faultsHit(), result.events()});
        if (result.verdict().isFailure()) {
            bad.add(result);
            exitStatus = Math.max(exitStatus, result.verdict().exitStatus());
        }
    }

    /** The speed of the simulator. */
    public Speed speed() {
        return speed;
    }

    /** The counts of all runs. */
    public Totals totals() {
        return totals;
    }

    /** The runs with violations, in order. */
    public List<SeedResult> bad() {
        return bad;
    }

    /** The number of seeds. */
    public int seeds() {
        return worths.size();
    }

    /** The highest exit status of all runs. */
    public int exitStatus() {
        return exitStatus;
    }

    /** The median of virtual time, in nanoseconds. */
    public long medianVirtualNanos() {
        return median(worth -> worth[0]);
    }

    /** The median of client operations. */
    public long medianOperations() {
        return median(worth -> worth[1]);
    }

    /** The median of faults that hit something. */
    public long medianFaults() {
        return median(worth -> worth[2]);
    }

    public long medianEvents() {
        return median(worth -> worth[3]);
    }

    private long median(ToLongFunction<long[]> of) {
        long[] sorted = worths.stream().mapToLong(of).sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }
}
