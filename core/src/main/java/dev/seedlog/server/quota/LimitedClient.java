package dev.seedlog.server.quota;

import dev.seedlog.request.RequestContext;

/** A client with quotas. */
public interface LimitedClient {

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
