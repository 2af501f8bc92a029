package dev.seedlog.metric;

/**
 * Limits for the metrics endpoint ({@code seedlog.metrics.port}). Both the metrics server and the node's file
 * descriptor budget depend on these limits.
 */
public final class MetricsPort {

    /** The maximum number of concurrent connections. */
    public static final int MAX_CONNECTIONS = 32;

    private MetricsPort() {
    }
}
