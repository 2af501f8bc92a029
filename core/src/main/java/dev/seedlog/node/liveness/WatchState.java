package dev.seedlog.node.liveness;

import java.util.EnumSet;
import java.util.Set;

/** Whether a broker process appears to be alive, based on the controller's monitoring connection to the broker. */
enum WatchState {
    /** The broker has not been reached yet, or the connection failed in a way that does not indicate a dead process. */
    UNREACHED,
    /** Connected: the process is alive. */
    WATCHING,
    /** The peer closed the connection. The controller tries to reconnect. */
    ENDED,
    /**
     * One connection attempt was refused. The controller tries again after a pause, because a restarting listener may
     * refuse connections briefly.
     */
    REFUSED,
    /**
     * The address refused two connections: the process seems to be dead. Further attempts follow, and each refusal is
     * reported again.
     */
    GONE;

    /** Whether {@code next} may follow this state. */
    boolean canBecome(WatchState next) {
        return following().contains(next);
    }

    private Set<WatchState> following() {
        return switch (this) {
            case UNREACHED -> EnumSet.of(UNREACHED, WATCHING);
            case WATCHING -> EnumSet.of(UNREACHED, ENDED);
            case ENDED -> EnumSet.of(UNREACHED, WATCHING, REFUSED);
            case REFUSED -> EnumSet.of(UNREACHED, WATCHING, GONE);
            case GONE -> EnumSet.of(UNREACHED, WATCHING, GONE);
        };
    }
}
