package dev.seedlog.server.quota;

import dev.seedlog.request.RequestContext;

/** A client with quotas. */
public interface LimitedClient {

    /**
     * Admits a request, and charges the bytes of a produce request. A connection that is new to a quota first waits for
     * the debt that other connections have left. Otherwise a client could avoid each throttle time by reconnecting.
     *
     * @return false if the request must not be served, because that wait is not over
     */
    boolean admit(RequestContext context, QuotaClass quota);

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
