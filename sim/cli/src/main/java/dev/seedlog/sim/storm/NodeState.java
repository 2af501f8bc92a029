package dev.seedlog.sim.storm;

import java.util.EnumSet;
import java.util.Set;

/** The states of a node process during a {@code seedlog storm} fault injection run. */
enum NodeState {
    /** Started, but not ready. */
    STARTING,
    /** Ready for clients. */
    SERVING,
    /** Shutting down or killed. May also follow a full disk. */
    ENDING,
    /** Stopped. */
    DOWN;

    /** The states that may follow this one. */
    Set<NodeState> next() {
        return switch (this) {
            case STARTING -> EnumSet.of(SERVING, ENDING, DOWN);
            case SERVING -> EnumSet.of(ENDING, DOWN);
            case ENDING -> EnumSet.of(DOWN);
            case DOWN -> EnumSet.of(STARTING);
        };
    }
}
