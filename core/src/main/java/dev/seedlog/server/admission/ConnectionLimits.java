package dev.seedlog.server.admission;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The count, request size and time limits for client connections.
 *
 * @param largestRequestBytes {@code socket.request.max.bytes}
 * @param maxConnections {@code max.connections}
 * @param listeners the per-listener limits
 * @param maxConnectionsPerAddress {@code max.connections.per.ip}
 * @param connectionsPerAddress {@code max.connections.per.ip.overrides}, by host name or address
 * @param timeouts the time limits of a connection
 * @param maxRequestsInFlight {@code queued.max.requests}, which Seedlog applies per connection
 */
public record ConnectionLimits(int largestRequestBytes, int maxConnections, ListenerLimits listeners,
        int maxConnectionsPerAddress, Map<String, Integer> connectionsPerAddress,
        ConnectionTimeouts timeouts, int maxRequestsInFlight) {

    private static final int DEFAULT_REQUESTS_IN_FLIGHT = 500;

    /** Copies the exceptions. */
    public ConnectionLimits {
        connectionsPerAddress = Collections.unmodifiableMap(new LinkedHashMap<>(connectionsPerAddress));
    }

    /** Limits without overrides, with the default for queued requests and no timeouts but the idle one. */
    public ConnectionLimits(int largestRequestBytes, int maxConnections, int maxConnectionsPerAddress,
            long idleTimeoutMs) {
        this(largestRequestBytes, maxConnections, ListenerLimits.NONE, maxConnectionsPerAddress,
                Collections.emptyMap(),
                new ConnectionTimeouts(idleTimeoutMs, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE),
                DEFAULT_REQUESTS_IN_FLIGHT);
    }
}
