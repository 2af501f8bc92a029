package dev.seedlog.real.network;

import java.util.EnumSet;

/** The states of a connection. */
enum ConnectionState {
    /** Not connected yet, or accepted without a handler. */
    NEW,
    /** The host name is being resolved. */
    RESOLVING,
    /** Connecting, to one address of the host after another. */
    CONNECTING,
    /** Connected. */
    OPEN,
    /** Closed by this side, while queued bytes are being sent. */
    DRAINING,
    /**
     * Everything was sent. Any additional input is discarded until the peer closes the connection, because closing it
     * with unread input would cause a reset, which may destroy sent data.
     */
    LINGERING,
    /** Closed by the peer or the network; the handler is called in the next network phase. */
    FAILED,
    /** Closed. */
    CLOSED;

    /** Whether {@code next} may follow this state. */
    boolean mayBecome(ConnectionState next) {
        return switch (this) {
            case NEW -> EnumSet.of(RESOLVING, OPEN, FAILED, CLOSED).contains(next);
            case RESOLVING -> EnumSet.of(CONNECTING, FAILED, CLOSED).contains(next);
            case CONNECTING -> EnumSet.of(CONNECTING, OPEN, DRAINING, FAILED, CLOSED).contains(next);
            case OPEN -> EnumSet.of(DRAINING, FAILED, CLOSED).contains(next);
            case DRAINING -> next == LINGERING || next == CLOSED;
            case LINGERING, FAILED -> next == CLOSED;
            case CLOSED -> false;
        };
    }
}
