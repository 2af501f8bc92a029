package dev.seedlog.simjvm;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The monitors that blocked threads hold. The monitors stay real: a thread that wants one of these waits in the
 * simulation until it can enter without blocking.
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
