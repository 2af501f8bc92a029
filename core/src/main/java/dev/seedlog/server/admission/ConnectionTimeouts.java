package dev.seedlog.server.admission;

/**
 * The time limits after which a connection is closed.
 *
 * @param idleMs {@code connections.max.idle.ms}; -1 for no timeout
 * @param authenticationMs {@code seedlog.authentication.timeout.ms}
 * @param receiveMs {@code seedlog.request.receive.timeout.ms}
 * @param sendMs {@code seedlog.response.send.timeout.ms}
 */
public record ConnectionTimeouts(long idleMs, long authenticationMs, long receiveMs, long sendMs) {
}
