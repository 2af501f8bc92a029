package dev.seedlog.replica.leader;

import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.Sequences;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a partition has been added to a producer's open transaction (KIP-890). The leader checks with the
 * transaction coordinator before appending the transaction's first batch to the partition. That batch and any later
 * batches wait here, in order.
 *
 * <p>The transaction's marker invalidates the verification. Otherwise a waiting batch could start a hanging transaction
 * that no marker ever ends (KAFKA-14884). If each transaction has its own producer epoch, the previous transaction's
 * marker does not invalidate the verification (KAFKA-18575).
 */
public final class TransactionVerification {

    private final long producerId;
    private final short producerEpoch;
    private final boolean hasOwnEpoch;
    private final Consumer<TransactionVerification> onVoid;
    private final List<Consumer<ErrorCode>> waiting = new ArrayList<>(1);
    private int firstSequence;
    private boolean isAsked;
    /** The error for batches that still hold this verification; NONE until it is invalidated. */
    private ErrorCode voidedWith = ErrorCode.NONE;

    /**
     * A verification that was not sent yet.
     *
     * @param onVoid runs when the verification is invalidated
     */
    TransactionVerification(long producerId, short producerEpoch, int baseSequence, boolean hasOwnEpoch,
            Consumer<TransactionVerification> onVoid) {
        this.onVoid = onVoid;
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.firstSequence = baseSequence;
        this.hasOwnEpoch = hasOwnEpoch;
    }

    public long producerId() {
        return producerId;
    }

    /** The epoch of the producer and its transaction. */
    public short producerEpoch() {
        return producerEpoch;
    }

    /**
     * Marks the verification request as in flight. Returns true if the caller must send it to the coordinator, or false
     * if a request is already in flight.
     */
    public boolean beginAsking() {
        boolean isFirst = !isAsked;
        isAsked = true;
        return isFirst;
    }

    /** Calls back with NONE or the reason why the partition does not belong to the transaction. */
    public void await(Consumer<ErrorCode> onDecided) {
        waiting.add(onDecided);
    }

    /**
     * The coordinator has responded.
     *
     * @param isRetriable whether the producer will send the same batches again
     */
    public void decide(ErrorCode error, boolean isRetriable) {
        isAsked = false;
        // Without per-transaction epochs, the first sequence number must be remembered across retries.
        if (error != ErrorCode.NONE && (hasOwnEpoch || !isRetriable)) {
            voidWith(error);
        }
        List<Consumer<ErrorCode>> decided = List.copyOf(waiting);
        waiting.clear();
        ErrorCode outcome = error == ErrorCode.NONE ? voidedWith : error;
        decided.forEach(waiter -> waiter.accept(outcome));
    }

    boolean hasOwnEpoch() {
        return hasOwnEpoch;
    }

    boolean isAsked() {
        return isAsked;
    }

    /** Invalidates this verification with a retriable error, so that its batches are verified again. */
    void discard() {
        voidWith(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    private void voidWith(ErrorCode error) {
        voidedWith = error;
        onVoid.accept(this);
    }

    void saw(int baseSequence) {
        if (Sequences.isBefore(baseSequence, firstSequence)) {
            firstSequence = baseSequence;
        }
    }

    /** Called when a transaction marker is written for the producer, or the producer starts a newer epoch. */
    void onTransactionEnded(short nextEpoch) {
        if (!hasOwnEpoch) {
            voidWith(ErrorCode.INVALID_TXN_STATE);
        } else if (nextEpoch > producerEpoch) {
            voidWith(ErrorCode.INVALID_PRODUCER_EPOCH);
        }
    }

    /**
     * Returns the error for a transaction's first batch after the coordinator has approved it; null if the batch can be
     * appended. The batch must not overtake an earlier batch that was rejected and will be retried. If the transaction
     * has its own epoch, sequence numbers start at 0 (KAFKA-18202). For a known producer the log checks the sequence
     * instead, because the lowest sequence seen here may belong to a delayed duplicate.
     */
    @Nullable ErrorCode rejectionOf(RecordBatch batch, boolean isProducerKnown) {
        if (voidedWith != ErrorCode.NONE) {
            return voidedWith;
        }
        boolean isFirst = hasOwnEpoch ? batch.baseSequence() == 0
                : !Sequences.isBefore(firstSequence, batch.baseSequence());
        return isProducerKnown || isFirst ? null : ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
    }
}
