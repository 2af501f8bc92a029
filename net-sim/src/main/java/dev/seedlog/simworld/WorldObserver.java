package dev.seedlog.simworld;

import dev.seedlog.env.event.Event;

/** Observes the events that programs report, and the {@link MachineEvent}s of the world itself. */
@FunctionalInterface
public interface WorldObserver {

    /** Ignores all events. */
    WorldObserver NONE = (node, event) -> {};

    /** The name under which the events of the whole network are reported. */
    String NETWORK = "network";

    /** An event of a node or its machine. */
    void onEvent(String node, Event event);
}
