package dev.seedlog.sim.run;

import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.StackTraces;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Turns a run that exhausts the heap or never ends into a failed result. Several threads may use one guard.
 *
 * <p>The time limit is measured in CPU time, so a busy or suspended host does not cause failures. A run that exceeds
 * the limit is interrupted, and ends after its current event. If that event never returns, the run's daemon thread
 * stays until the JVM exits.
 */
public final class RunGuard {

    /** A usual run takes about a second. */
    public static final Duration MAX_CPU_TIME = Duration.ofMinutes(5);

    private static final long POLL_MS = 100;
    private static final int BYTES_PER_MIB = 1 << 20;

    private final int jobs;
    private final Duration maxCpuTime;
    private final Semaphore freeJobs;

    /** A guard for at most {@code jobs} runs at a time, each of which may take {@code maxCpuTime}. */
    public RunGuard(int jobs, Duration maxCpuTime) {
        this.jobs = jobs;
        this.maxCpuTime = maxCpuTime;
        this.freeJobs = new Semaphore(jobs, true);
    }

    /** Runs a plan with the usual limit, while no other run is in progress. */
    public static SeedResult runAlone(Plan plan) {
        return runAlone(plan, RunOptions.USUAL);
    }

    /** Runs a plan with options and the usual limit, while no other run is in progress. */
    public static SeedResult runAlone(Plan plan, RunOptions options) {
        return new RunGuard(1, MAX_CPU_TIME).run(plan.noiseSeed(),
                () -> SeedRun.run(plan, new SeedlogNodes(), options));
    }

    /**
     * Returns the result of a run, or one with the violation {@code out-of-memory} or {@code never-ends}. Parallel runs
     * share the heap, so a run that exhausts it is repeated alone before it counts as the cause.
     *
     * @throws IllegalStateException if the run throws anything else
     * @throws CancellationException if the calling thread is interrupted
     */
    public SeedResult run(long seed, Supplier<SeedResult> run) {
        try {
            for (int permits = 1;; permits = jobs) {
                try {
                    return attempt(seed, run, permits);
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof OutOfMemoryError error)) {
                        throw new IllegalStateException("the run of seed " + seed + " failed", e.getCause());
                    }
                    if (permits == jobs) {
                        return outOfMemory(seed, error);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the run of seed " + seed + " was interrupted");
        }
    }

    private SeedResult attempt(long seed, Supplier<SeedResult> run, int permits)
            throws ExecutionException, InterruptedException {
        FutureTask<SeedResult> task = new FutureTask<>(run::get);
        Thread thread = new Thread(task, "seed-" + seed);
        thread.setDaemon(true);
        freeJobs.acquire(permits);
        try {
            thread.start();
            while (true) {
                try {
                    return task.get(POLL_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException | OutOfMemoryError stillRunning) {
                    // Any run may have filled the heap, and fails by itself.
                    if (ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()) > maxCpuTime
                            .toNanos()) {
                        return neverEnds(seed, thread);
                    }
                }
            }
        } finally {
            task.cancel(true);
            freeJobs.release(permits);
        }
    }

    private SeedResult neverEnds(long seed, Thread thread) {
        Throwable position = new Throwable();
        position.setStackTrace(thread.getStackTrace());
        return failed(seed, new Violation("never-ends", "the run had not ended after " + maxCpuTime.toSeconds()
                + " s of CPU time", 0, StackTraces.lines(position)));
    }

    private static SeedResult outOfMemory(long seed, OutOfMemoryError error) {
        return failed(seed, new Violation("out-of-memory", "the run needs more than "
                + Runtime.getRuntime().maxMemory() / BYTES_PER_MIB + " MiB (" + error.getMessage() + ")", 0,
                StackTraces.lines(error)));
    }

    private static SeedResult failed(long seed, Violation violation) {
        return new SeedResult(seed, Verdict.VIOLATED, 0, 0, new SeedResult.TraceMark("none", new long[0]), new Totals(),
                List.of(violation));
    }
}
