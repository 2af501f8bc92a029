package dev.seedlog.simworld;

/** Observes the starts, ends and faults of nodes. */
@FunctionalInterface
public interface WorldObserver {

    /** Ignores all events. */
    WorldObserver NONE = (node, what) -> {};

    /**
     * An event of a node or its machine.
     *
     * @param what the event, such as {@code killed} or {@code cut off from node-2 for 3.2 s}
     */
    void onEvent(String node, String what);
}
