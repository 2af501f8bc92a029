package dev.seedlog.real;

/** The memory limits of this JVM. */
public final class ProcessMemory {

    private ProcessMemory() {
    }

    /** The maximum of the heap or of direct memory, whichever is smaller. */
    public static long maxBytes() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        try {
            // The management beans have this too, but loading them would delay the start.
            return Math.min(heapBytes,
                    (long) Class.forName("jdk.internal.misc.VM").getMethod("maxDirectMemory").invoke(null));
        } catch (ReflectiveOperationException e) {
            // Unless it is configured, the maximum of direct memory is that of the heap.
            return heapBytes;
        }
    }
}
