package dev.seedlog.metric;

/**
 * The connection limit for the metrics endpoint ({@code seedlog.metrics.port}). Both the metrics server and the node's
 * file descriptor budget depend on this limit.
 */
public final class MetricsPort {

    /** The maximum number of concurrent connections. */
    public static final int MAX_CONNECTIONS = 32;

    private MetricsPort() {
    }
}
