package dev.seedlog.specs.broker;

/** Measures the heap of this process, in which simulated nodes run. */
public final class UsedHeap {

    private UsedHeap() {
    }

    /** The size of the reachable objects. */
    public static long bytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
