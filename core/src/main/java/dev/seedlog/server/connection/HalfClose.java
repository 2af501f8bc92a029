package dev.seedlog.server.connection;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Timer;

/**
 * Closes a connection whose client has ended its input, as soon as the remaining responses are sent.
 *
 * <p>The client may be waiting for those responses, as {@code nc -N} does. It may also have disconnected, which looks
 * the same until a response is sent. A deadline therefore limits how long the connection keeps its slot and its memory.
 * The connection is polled at doubling intervals, because the network does not report an empty send queue.
 */
final class HalfClose {

    private static final long DEADLINE_MS = 4_000;

    private final ClientConnection connection;
    private final ConnectionManager host;
    private final long startedNanos;
    private Timer check;

    HalfClose(ClientConnection connection, ConnectionManager host) {
        this.connection = connection;
        this.host = host;
        this.startedNanos = host.nanoTime();
        this.check = checkIn(1);
    }

    /** Stops polling, because the connection was closed. */
    void stop() {
        check.stop();
    }

    private Timer checkIn(long delayMs) {
        return host.startTimer("half-closed connection", delayMs, this::closeIfDue);
    }

    private void closeIfDue() {
        long elapsedMs = (host.nanoTime() - startedNanos) / Nanos.ofMillis(1);
        if (!connection.owesResponses()) {
            connection.finish(CloseReason.PEER_CLOSED);
        } else if (elapsedMs >= DEADLINE_MS) {
            connection.close(CloseReason.PEER_CLOSED);
        } else {
            check = checkIn(Math.min(elapsedMs, DEADLINE_MS - elapsedMs));
        }
    }
}
