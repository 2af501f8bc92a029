package dev.seedlog.replica.leader;

import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.Sequences;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The question whether a partition belongs to a producer's open transaction (KIP-890). The transaction coordinator is
 * asked before the first batch of a transaction in a partition. This batch and those after it wait here, in order.
 *
 * <p>A marker that is written meanwhile makes the response void, because it may have ended this transaction
 * (KAFKA-14884). With an epoch for each transaction, a marker of the previous one does not invalidate the verification
 * (KAFKA-18575). The log then fences a late batch by the marker's epoch, which a marker without its producer lacks.
 */
public final class TransactionVerification {

    private final long producerId;
    private final short producerEpoch;
    private final boolean hasOwnEpoch;
    private final BooleanSupplier mayHaveMissedMarker;
    private final Consumer<TransactionVerification> onFinished;
    private final List<Consumer<ErrorCode>> waiting = new ArrayList<>(1);
    private int firstSequence;
    private boolean isAsked;
    private boolean isVoid;
    private boolean isFinished;

    /**
     * A verification that was not sent yet.
     *
     * @param mayHaveMissedMarker whether a marker without its producer may have ended the transaction since now
     * @param onFinished runs when the producer will not request it again
     */
    TransactionVerification(long producerId, short producerEpoch, int baseSequence, boolean hasOwnEpoch,
            BooleanSupplier mayHaveMissedMarker, Consumer<TransactionVerification> onFinished) {
        this.mayHaveMissedMarker = mayHaveMissedMarker;
        this.onFinished = onFinished;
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

    /** Whether the caller has to ask the coordinator, because no earlier caller has. */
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
        if (hasOwnEpoch || error != ErrorCode.NONE && !isRetriable) {
            finish();
        }
        List<Consumer<ErrorCode>> decided = List.copyOf(waiting);
        waiting.clear();
        ErrorCode outcome = error == ErrorCode.NONE ? errorByMarkers() : error;
        decided.forEach(waiter -> waiter.accept(outcome));
    }

    /** The missed marker may be another producer's, so that error is retriable. The retry is verified again. */
    private ErrorCode errorByMarkers() {
        if (isVoid) {
            return ErrorCode.INVALID_TXN_STATE;
        }
        return hasOwnEpoch && mayHaveMissedMarker.getAsBoolean() ? ErrorCode.THROTTLING_QUOTA_EXCEEDED : ErrorCode.NONE;
    }

    /** The transaction has begun in the partition, or will not. */
    void finish() {
        isFinished = true;
        onFinished.accept(this);
    }

    void saw(int baseSequence) {
        if (Sequences.isBefore(baseSequence, firstSequence)) {
            firstSequence = baseSequence;
        }
    }

    /** A marker of the producer was written. */
    void onMarker() {
        isVoid = !hasOwnEpoch;
    }

    /** Whether the response counts no more. */
    boolean isVoid() {
        return isVoid;
    }

    /**
     * Why the first batch of the transaction cannot be appended though the coordinator agrees; null if it can. A batch
     * before it may have been rejected and is sent again. Where the transaction has its own epoch, sequences begin at 0
     * (KAFKA-18202). The log checks the sequences of a known producer, whose lowest one may be a delayed duplicate.
     */
    @Nullable ErrorCode rejectionOf(RecordBatch batch, boolean isProducerKnown) {
        // A deferred batch may come after the verification has finished. No marker has voided it since.
        ErrorCode error = isFinished && !hasOwnEpoch ? ErrorCode.INVALID_TXN_STATE : errorByMarkers();
        if (error != ErrorCode.NONE) {
            return error;
        }
        boolean isFirst = hasOwnEpoch ? batch.baseSequence() == 0
                : !Sequences.isBefore(firstSequence, batch.baseSequence());
        return isProducerKnown || isFirst ? null : ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
    }
}
