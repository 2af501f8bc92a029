package dev.seedlog.request.memory;

import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of responses that have been built but not yet handed to their connections, since evicting a client
 * cannot free that memory. Without this limit, a shard would build responses to all pipelined requests before the first
 * response was counted against the client's memory usage.
 */
public final class ResponseBacklog {

    /** Responses up to this size are always accepted. The charges of their requests limit their number. */
    private static final int SMALL_BYTES = 4 * 1024;

    private final MemoryBudget budget;
    private final long maxBytes;
    private long bytes;

    /** Creates an empty backlog that may take half as much as a budget. */
    public ResponseBacklog(MemoryBudget budget) {
        this.budget = budget;
        this.maxBytes = budget.limitBytes() / 2;
    }

    /**
     * Counts a response.
     *
     * @return false if the backlog is full; the caller drops the response and disconnects its client
     */
    public boolean tryAdd(@Nullable WireMessage response, short version) {
        long responseBytes = ResponseMemory.of(response, version, maxBytes);
        if (responseBytes > SMALL_BYTES && bytes > maxBytes) {
            budget.countEviction();
            return false;
        }
        bytes += responseBytes;
        return true;
    }

    /** All responses have left. */
    public void clear() {
        bytes = 0;
    }
}
