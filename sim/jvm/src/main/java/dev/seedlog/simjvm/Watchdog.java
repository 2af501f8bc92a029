package dev.seedlog.simjvm;

import dev.seedlog.base.Nanos;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * Enforces a simulation run's limits on real time and memory. The driver thread checks the limits, including while it
 * waits for simulated threads to yield control.
 */
final class Watchdog {

    static final boolean IS_DEBUGGED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(option -> option.contains("jdwp"));

    private static final String STALL_PROPERTY = "seedlog.stall.seconds";
    private static final String RUN_PROPERTY = "seedlog.run.seconds";
    private static final String HEAP_PROPERTY = "seedlog.heap.mb";
    private static final int MB_SHIFT = 20;
    private static final long HEAP_CHECK_NANOS = Nanos.ofMillis(20);

    private final long maxStallSeconds = Long.getLong(STALL_PROPERTY, 60);
    private final long maxRunSeconds = Long.getLong(RUN_PROPERTY, 300);
    private final long maxGrowthMb = Long.getLong(HEAP_PROPERTY, Math.min(1024, maxHeapMb() / 2));
    private final long startNanos = System.nanoTime();
    private long minHeapMb = usedHeapMb();
    private long heapCheckNanos = startNanos;

    /** The sentence for a limit that the run has exceeded, or null. */
    @Nullable String exceededLimit() {
        if (Thread.currentThread().isInterrupted()) {
            return "The test was interrupted, perhaps by its timeout.";
        }
        long nowNanos = System.nanoTime();
        if (!IS_DEBUGGED && nowNanos - startNanos > Nanos.ofSeconds(maxRunSeconds)) {
            return "The run has not ended after " + maxRunSeconds + " s of real time (-D" + RUN_PROPERTY + ").";
        }
        if (nowNanos - heapCheckNanos > HEAP_CHECK_NANOS) {
            heapCheckNanos = nowNanos;
            if (hasGrown()) {
                System.gc();
                return hasGrown() ? "The run retains more than " + maxGrowthMb + " MB (-D" + HEAP_PROPERTY + ")."
                        : null;
            }
        }
        return null;
    }

    private boolean hasGrown() {
        minHeapMb = Math.min(minHeapMb, usedHeapMb());
        return usedHeapMb() - minHeapMb > maxGrowthMb;
    }

    /** Returns an error message if the thread has run for too long without yielding, otherwise null. */
    @Nullable String stall(SimulatedThread holder, long heldNanos) {
        if (IS_DEBUGGED || heldNanos < Nanos.ofSeconds(maxStallSeconds)) {
            return null;
        }
        return "The " + holder + " spins, or waits outside of the simulation, in "
                + Frames.caller(holder.thread().getStackTrace()) + " for " + maxStallSeconds + " s of real time (-D"
                + STALL_PROPERTY + ").";
    }

    private static long usedHeapMb() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() >> MB_SHIFT;
    }

    private static long maxHeapMb() {
        return Runtime.getRuntime().maxMemory() >> MB_SHIFT;
    }
}
