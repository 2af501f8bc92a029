package dev.seedlog.quorum.snapshot;

import dev.seedlog.record.RecordBatch;

/** Receives record batches one by one. */
@FunctionalInterface
public interface BatchVisitor {

    /** Receives a complete batch with a valid checksum. The batch may only be used during this call. */
    void onBatch(RecordBatch batch);
}
