package dev.seedlog.metric;

/** The limits of {@code seedlog.metrics.port}, which its server and the node's budget of descriptors both know. */
public final class MetricsPort {

    /** The number of connections that are open at once. */
    public static final int MAX_CONNECTIONS = 32;

    private MetricsPort() {
    }
}
