package dev.seedlog.quorum;

import dev.seedlog.record.RecordBatch;

/** Receives record batches one by one. */
@FunctionalInterface
interface BatchVisitor {

    /** Receives a complete batch with a valid checksum. The batch may only be used during this call. */
    void onBatch(RecordBatch batch);
}
