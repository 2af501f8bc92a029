package dev.seedlog.replica.fetch;

/**
 * The size of a fetch's response, and the time that the client waits for it.
 *
 * @param maxBytes the size limit of all records; one larger batch is allowed
 * @param minBytes the response waits until it has so many bytes of records; at most {@code maxBytes}
 * @param maxWaitMs the limit of that wait
 */
public record FetchLimits(int maxBytes, int minBytes, int maxWaitMs) {

    /** Lowers a {@code minBytes} that no response could reach. */
    public FetchLimits {
        minBytes = Math.min(minBytes, maxBytes);
    }
}
