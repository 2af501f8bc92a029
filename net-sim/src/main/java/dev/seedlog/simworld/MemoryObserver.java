package dev.seedlog.simworld;

/** Observes how the simulated nodes' memory usage compares with their memory budgets. */
@FunctionalInterface
public interface MemoryObserver {

    /** Ignores all events. */
    MemoryObserver NONE = (node, excessBytes, leakedBytes) -> {};

    /** See {@link dev.seedlog.env.Probes#memoryChecked}. */
    void memoryChecked(SimNode node, long excessBytes, long leakedBytes);
}
