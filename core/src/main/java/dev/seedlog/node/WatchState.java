package dev.seedlog.node;

import java.util.EnumSet;
import java.util.Set;

/** The state of a broker's process as seen from a controller. */
enum WatchState {
    /** No connection was established since the registration. This proves nothing. */
    UNREACHED,
    /** Connected: the process is alive. */
    WATCHING,
    /** The connection was closed by the peer. A new one is attempted. */
    ENDED,
    /**
     * The address refused one connection. A second one is attempted after a pause, because a restarting listener may
     * refuse briefly.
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
