package dev.seedlog.replica.leader;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.EndTransactionMarker;
import dev.seedlog.record.RecordBatch;

/**
 * A transaction coordinator's decision to commit or abort a producer's transaction.
 *
 * @param producerEpoch the producer epoch to write; {@link #raisesEpoch()} tells whether it must exceed the epoch in
 *     the transaction's records
 * @param isCommit true for a commit, false for an abort
 * @param coordinatorEpoch the leader epoch of the coordinator's {@code __transaction_state} partition
 * @param transactionVersion the level of {@code transaction.version} that the transaction was written with
 */
public record TransactionMarker(long producerId, short producerEpoch, boolean isCommit, int coordinatorEpoch,
        int transactionVersion) {

    private static final int FIRST_VERSION_THAT_RAISES_EPOCHS = 2;

    /**
     * Whether the marker's producer epoch must be higher than the epoch of the transaction's records (KIP-890).
     * Otherwise the epochs may be equal.
     */
    boolean raisesEpoch() {
        return transactionVersion >= FIRST_VERSION_THAT_RAISES_EPOCHS;
    }

    /** A marker that ends no transaction, and adds no producer to a log. */
    TransactionMarker withoutProducer() {
        return new TransactionMarker(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, isCommit,
                coordinatorEpoch, transactionVersion);
    }

    /** The control batch with this marker. */
    BufferSlice toBatch(BatchBuilder builder, long timestampMs) {
        builder.begin(0, Compression.NONE).producer(producerId, producerEpoch, RecordBatch.NO_SEQUENCE)
                .transactional(true);
        builder.appendControl(timestampMs, isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT,
                new EndTransactionMarker(coordinatorEpoch).toSlice());
        // Copy the batch, because the builder may be reused before the queued append is written.
        return BufferSlice.of(builder.build().toByteArray());
    }
}
