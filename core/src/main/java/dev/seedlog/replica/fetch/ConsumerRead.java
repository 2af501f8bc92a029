package dev.seedlog.replica.fetch;

import dev.seedlog.log.LogRead;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.wire.ErrorCode;
import java.util.List;

/**
 * The result of reading one partition for a consumer whose position is tracked by the broker, as in a share group.
 *
 * @param batches the batches that were read; {@link LogRead#TOO_LARGE} if there is an error
 * @param aborted the aborted transactions in the batches, for a read_committed consumer
 */
public record ConsumerRead(ErrorCode error, LogRead batches, List<AbortedTransaction> aborted) {

    /**
     * The start offset and size limits of a read.
     *
     * @param minOneBatch whether the first batch may exceed {@code maxBytes}
     * @param heapBytes the size of the heap-allocated records already in the response
     */
    public record Limits(long offset, int maxBytes, boolean minOneBatch, long heapBytes) {
    }

    /** Releases the batches. */
    public void release() {
        if (batches.region() != null) {
            batches.region().release();
        }
    }
}
