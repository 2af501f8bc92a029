package dev.seedlog.sim.workload.operator;

/**
 * Tracks whether earlier admin requests may still take effect. A client that gets no response retries, possibly through
 * another broker. Even after the retry has completed, the first broker may still forward the original request to the
 * controller.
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
     * Whether no request can take effect anymore. Call it repeatedly while no new requests are sent.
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
