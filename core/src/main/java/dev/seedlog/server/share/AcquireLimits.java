package dev.seedlog.server.share;

import dev.seedlog.share.Acquisition;

/**
 * The remaining capacity of a ShareFetch response.
 *
 * @param minBytes no records are acquired until this many bytes are available across all partitions
 * @param isEmpty whether the response has no records yet, in which case the first batch may exceed {@code maxBytes}
 * @param heapBytes the heap memory used by the records already in the response
 */
record AcquireLimits(Acquisition.Limit records, int maxBytes, int minBytes, boolean isEmpty, long heapBytes) {

    boolean hasSpace() {
        return records.maxRecords() > 0 && maxBytes > 0;
    }

    AcquireLimits withMinBytes(int value) {
        return new AcquireLimits(records, maxBytes, value, isEmpty, heapBytes);
    }

    /** The capacity that remains after these batches are added. */
    AcquireLimits minus(AcquiredBatches batches) {
        int maxRecords = (int) Math.max(0, records.maxRecords() - batches.count());
        return new AcquireLimits(new Acquisition.Limit(maxRecords, records.batchSize(), records.mode()),
                maxBytes - batches.region().sizeBytes(), 0, false, heapBytes + batches.heapBytes());
    }
}
