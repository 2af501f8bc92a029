package dev.seedlog.base;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/** Measures the direct memory of this JVM. */
public final class DirectBytes {

    private DirectBytes() {
    }

    /** How much direct memory an action frees. A concurrent garbage collection may add to the result. */
    public static long freedBy(Runnable action) {
        BufferPoolMXBean pool = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(each -> each.getName().equals("direct")).findFirst().orElseThrow();
        long beforeBytes = pool.getMemoryUsed();
        action.run();
        return beforeBytes - pool.getMemoryUsed();
    }
}
