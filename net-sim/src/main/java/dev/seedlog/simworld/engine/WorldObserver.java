package dev.seedlog.simworld.engine;

import dev.seedlog.env.event.Event;

/** Observes the events reported by simulated programs, and the {@link HostEvent}s reported by the simulator. */
@FunctionalInterface
public interface WorldObserver {

    /** Ignores all events. */
    WorldObserver NONE = (node, event) -> {};

    /** The node name under which network-wide events are reported. */
    String NETWORK = "network";

    /** Called for an event on a node or its host. */
    void onEvent(String node, Event event);
}
