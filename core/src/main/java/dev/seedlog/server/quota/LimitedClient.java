package dev.seedlog.server.quota;

import dev.seedlog.request.RequestContext;

/** Records usage and computes throttle times for a client that has at least one quota. */
public interface LimitedClient {

    /**
     * Admits a produce request and charges its bytes, or returns how long it must wait first. It waits if other
     * connections have left a large debt. Otherwise a client could avoid each throttle time by reconnecting.
     *
     * @return the time in milliseconds; 0 if the request is admitted
     */
    int admitProduce(int requestBytes);

    /** Whether the debt of the fetch quota is so large that a fetch gets no records, on whichever connection. */
    boolean isFetchExhausted();

    /**
     * Charges a completed request.
     *
     * @param workNanos the time that all shards worked on it
     * @return the throttle time in milliseconds; 0 within the quotas
     */
    int charge(RequestContext context, QuotaClass quota, long workNanos);

    /** The largest Fetch response that does not exceed the quota by itself, in bytes. */
    int maxFetchBytes();
}
