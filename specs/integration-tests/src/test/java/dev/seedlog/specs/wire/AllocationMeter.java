package dev.seedlog.specs.wire;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the allocations of the current thread. */
final class AllocationMeter {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private AllocationMeter() {
    }

    /**
     * The bytes that {@code work} allocates: the smaller result of two runs, because the first one may load classes.
     */
    static long allocatedBy(Runnable work) {
        return Math.min(once(work), once(work));
    }

    private static long once(Runnable work) {
        long thread = Thread.currentThread().threadId();
        long before = THREADS.getThreadAllocatedBytes(thread);
        work.run();
        return THREADS.getThreadAllocatedBytes(thread) - before;
    }
}
