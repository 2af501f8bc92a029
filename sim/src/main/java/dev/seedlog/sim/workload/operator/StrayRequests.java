package dev.seedlog.sim.workload.operator;

/**
 * Tracks whether earlier requests may still take effect. A client without a response retries, perhaps at another
 * broker. After the response, the first broker may still forward the request to the controller.
 */
final class StrayRequests {

    private final long lifetimeNanos;
    private boolean quiet;
    private long quietSinceNanos;

    /**
     * Tracks the requests of a client.
     *
     * @param lifetimeNanos the time after the last response in which a request may take effect
     */
    StrayRequests(long lifetimeNanos) {
        this.lifetimeNanos = lifetimeNanos;
    }

    /**
     * Whether no request can take effect anymore. Call it repeatedly while no further requests are sent.
     *
     * @param pending the number of pending requests
     */
    boolean isOver(int pending, long nowNanos) {
        if (pending > 0) {
            quiet = false;
        } else if (!quiet) {
            quiet = true;
            quietSinceNanos = nowNanos;
        }
        return quiet && nowNanos - quietSinceNanos >= lifetimeNanos;
    }
}
