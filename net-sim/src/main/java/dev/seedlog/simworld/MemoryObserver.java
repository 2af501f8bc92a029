package dev.seedlog.simworld;

/** Observes the memory budgets of all nodes. */
@FunctionalInterface
public interface MemoryObserver {

    /** Ignores all events. */
    MemoryObserver NONE = (node, excessBytes, leakedBytes) -> {};

    /** See {@link dev.seedlog.env.Probes#memoryChecked}. */
    void memoryChecked(SimNode node, long excessBytes, long leakedBytes);
}
