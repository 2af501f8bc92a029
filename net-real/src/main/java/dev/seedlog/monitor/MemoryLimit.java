package dev.seedlog.monitor;

import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Compares the maximum heap size with the memory of the container or host. The heap grows only under load, so the
 * kernel would kill a node whose heap is too large long after it has started.
 */
public record MemoryLimit(long limitBytes, long heapBytes) {

    private static final long MIB = 1024 * 1024;
    private static final long MIN_OFF_HEAP_BYTES = 128 * MIB;
    private static final int OFF_HEAP_PART = 4;

    /** Reads the limits of this JVM. The first call takes tens of milliseconds. */
    public static MemoryLimit ofThisProcess() {
        return new MemoryLimit(
                ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                        ? system.getTotalMemorySize() : Long.MAX_VALUE,
                Runtime.getRuntime().maxMemory());
    }

    /** The memory left beside a full heap and a minimal allowance for off-heap memory. May be negative. */
    long headroomBytes() {
        return limitBytes - heapBytes - Math.max(MIN_OFF_HEAP_BYTES, heapBytes / OFF_HEAP_PART);
    }

    /** The warning for the operator; empty if the heap fits. */
    public Optional<String> warning() {
        return headroomBytes() >= 0 ? Optional.empty() : Optional.of("A heap of " + heapBytes / MIB
                + " MiB plus off-heap memory does not fit the " + limitBytes / MIB + " MiB of this container or host,"
                + " so the kernel may kill the node under load. Lower -Xmx in KAFKA_HEAP_OPTS to less than half of the"
                + " memory, or raise the memory limit.");
    }
}
