package dev.seedlog.simjvm;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the monitors held by blocked simulated threads. Threads still use real JVM monitors, so a thread that needs a
 * held monitor waits in the simulation until it can enter the monitor without blocking.
 */
final class Monitors {

    private record Hold(Object monitor, SimulatedThread owner) {
    }

    private final List<Hold> holds = new ArrayList<>();

    void onBlocked(SimulatedThread thread, List<Object> held) {
        held.forEach(monitor -> holds.add(new Hold(monitor, thread)));
    }

    void onResumed(SimulatedThread thread) {
        holds.removeIf(hold -> hold.owner == thread);
    }

    @Nullable SimulatedThread owner(Object monitor) {
        for (int i = 0; i < holds.size(); i++) {
            if (holds.get(i).monitor == monitor) {
                return holds.get(i).owner;
            }
        }
        return null;
    }
}
