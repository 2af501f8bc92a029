package dev.seedlog.log.append;

/** The outcome of an append, with the corresponding Kafka protocol error code. */
public enum AppendStatus {
    /** The batch is queued and will be written at the end of the event loop iteration. */
    APPENDED(0),
    /** The batch is already in the log. The producer receives the result of the original append, with no error. */
    DUPLICATE(0),
    /** A sequence number is missing, or the batch is a duplicate that is too old to be remembered. */
    OUT_OF_ORDER_SEQUENCE_NUMBER(45),
    /** A newer epoch of the producer is known. */
    INVALID_PRODUCER_EPOCH(47),
    /** The batch is not transactional, but its producer has an open transaction. */
    INVALID_TXN_STATE(48),
    /** The marker comes from a coordinator that has been replaced. */
    TRANSACTION_COORDINATOR_FENCED(52),
    /** The batches are larger than a segment. */
    RECORD_LIST_TOO_LARGE(18),
    /** A follower's batch begins before the log's end, or its offsets or epochs do not ascend. */
    UNEXPECTED_OFFSET(2);

    private final short errorCode;

    AppendStatus(int errorCode) {
        this.errorCode = (short) errorCode;
    }

    /** The error code in the protocol; 0 if there is no error. */
    public short errorCode() {
        return errorCode;
    }
}
