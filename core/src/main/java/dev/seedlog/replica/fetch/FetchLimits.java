package dev.seedlog.replica.fetch;

/**
 * The size and wait limits of a fetch request.
 *
 * @param maxBytes the size limit for all records; a single larger batch is allowed
 * @param minBytes the number of record bytes to wait for; at most {@code maxBytes}
 * @param maxWaitMs the maximum time to wait for {@code minBytes}
 */
public record FetchLimits(int maxBytes, int minBytes, int maxWaitMs) {

    /** Caps {@code minBytes} at {@code maxBytes}, so that the fetch can be satisfied. */
    public FetchLimits {
        minBytes = Math.min(minBytes, maxBytes);
    }
}
