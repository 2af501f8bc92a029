package dev.seedlog.metric;

/**
 * Records when a request reached each processing stage on the shard that serves its connection. The request latency
 * metrics are derived from these timestamps.
 */
public final class RequestTimes {

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final int sizeBytes;
    private final long turnNanos;
    private final long startNanos;
    private long handledNanos = UNKNOWN;
    private long respondedNanos;
    private boolean ofFollower;

    /**
     * Records that the shard has started to handle a request.
     *
     * @param sizeBytes the size of its frame
     * @param turnNanos the start of the event loop iteration in which the request was received
     */
    public RequestTimes(int sizeBytes, long turnNanos, long startNanos) {
        this.sizeBytes = sizeBytes;
        this.turnNanos = turnNanos;
        this.startNanos = startNanos;
    }

    /** The handler has returned. The response may be waiting for other brokers, the disk or more records. */
    public void handled(long nanos) {
        handledNanos = nanos;
    }

    /** Whether the handler has returned or responded. */
    public boolean isHandled() {
        return handledNanos != UNKNOWN;
    }

    /** The response is complete. Earlier ones of the connection may not be. */
    public void responded(long nanos) {
        respondedNanos = nanos;
        if (!isHandled()) {
            // A response from within the handler ends the time of both.
            handledNanos = nanos;
        }
    }

    /** The request is a follower's fetch. */
    public void ofFollower() {
        ofFollower = true;
    }

    /** Whether the request is a follower's fetch. */
    public boolean isOfFollower() {
        return ofFollower;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    /** The time that the request waited behind other requests in the same event loop iteration. */
    public long queueNanos() {
        return startNanos - turnNanos;
    }

    /** The time to read, decrypt and handle the request. */
    public long localNanos() {
        return handledNanos - startNanos;
    }

    /** The time for which the complete handler waited for the response. */
    public long remoteNanos() {
        return respondedNanos - handledNanos;
    }

    /** The time for which the complete response waited, until the earlier ones were sent. */
    public long responseQueueNanos(long earlierSentNanos) {
        return Math.max(0, earlierSentNanos - respondedNanos);
    }

    /** The time in which the response was encoded and handed to the network. */
    public long responseSendNanos(long earlierSentNanos, long nowNanos) {
        return nowNanos - Math.max(earlierSentNanos, respondedNanos);
    }

    /** The time since the request was received. */
    public long totalNanos(long nowNanos) {
        return nowNanos - turnNanos;
    }
}
