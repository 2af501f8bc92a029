package dev.seedlog.specs.broker.security;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the heap allocation of a simulated cluster, which runs on the test's thread. */
final class RequestAllocations {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private RequestAllocations() {
    }

    /** Takes the minimum of several runs, to exclude class loading, cache misses and background work. */
    static long leastBytes(Runnable action) {
        long leastBytes = Long.MAX_VALUE;
        for (int run = 0; run < 5; run++) {
            long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
            action.run();
            leastBytes = Math.min(leastBytes, THREADS.getCurrentThreadAllocatedBytes() - beforeBytes);
        }
        return leastBytes;
    }
}
