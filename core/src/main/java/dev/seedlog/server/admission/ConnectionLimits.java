package dev.seedlog.server.admission;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The limits for client connections.
 *
 * @param largestRequestBytes {@code socket.request.max.bytes}
 * @param mostConnections {@code max.connections}
 * @param listeners the limits of single listeners
 * @param mostConnectionsPerAddress {@code max.connections.per.ip}
 * @param connectionsPerAddress {@code max.connections.per.ip.overrides}, by host name or address
 * @param timeouts the time limits of a connection
 * @param mostRequestsInFlight {@code queued.max.requests}, here for each connection
 */
public record ConnectionLimits(int largestRequestBytes, int mostConnections, ListenerLimits listeners,
                               int mostConnectionsPerAddress, Map<String, Integer> connectionsPerAddress,
                               ConnectionTimeouts timeouts, int mostRequestsInFlight) {

    private static final int DEFAULT_REQUESTS_IN_FLIGHT = 500;

    /** Copies the exceptions. */
    public ConnectionLimits {
        connectionsPerAddress = Collections.unmodifiableMap(new LinkedHashMap<>(connectionsPerAddress));
    }

    /** Limits without overrides, with the default for queued requests and no timeouts but the idle one. */
    public ConnectionLimits(int largestRequestBytes, int mostConnections, int mostConnectionsPerAddress,
                            long idleTimeoutMs) {
        this(largestRequestBytes, mostConnections, ListenerLimits.NONE, mostConnectionsPerAddress,
                Collections.emptyMap(),
                new ConnectionTimeouts(idleTimeoutMs, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE),
                DEFAULT_REQUESTS_IN_FLIGHT);
    }
}
