package dev.seedlog.server.quota;

/**
 * A client's quotas, applied to records that the broker writes on the client's behalf after the request has completed.
 * An instance is valid only during the current event loop iteration.
 */
public interface DeferredQuota {

    /** The time until the next write may start; 0 if it may start now. */
    long delayNanos();

    /** Charges bytes to {@code producer_byte_rate}, and processing time to {@code request_percentage}. */
    void charge(long bytes, long workNanos);
}
