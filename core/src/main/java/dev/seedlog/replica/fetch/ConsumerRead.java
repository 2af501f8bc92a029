package dev.seedlog.replica.fetch;

import dev.seedlog.log.LogRead;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.wire.ErrorCode;
import java.util.List;

/**
 * The batches of one partition for a consumer whose position the broker keeps, as in a share group.
 *
 * @param batches {@link LogRead#TOO_LARGE} with an error
 * @param aborted the aborted transactions in the batches, for a consumer with read_committed
 */
public record ConsumerRead(ErrorCode error, LogRead batches, List<AbortedTransaction> aborted) {

    /**
     * The place and the size of a read.
     *
     * @param minOneBatch whether the first batch may exceed {@code maxBytes}
     * @param heapBytes the records in memory that the response has already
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
