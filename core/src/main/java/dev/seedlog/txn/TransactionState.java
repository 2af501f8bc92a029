package dev.seedlog.txn;

import org.jspecify.annotations.Nullable;

/**
 * The states of a transactional id, using Kafka's numeric ids and names. The table lists the legal transitions for both
 * the original transaction protocol and transaction version 2 (KIP-890):
 *
 * <pre>
 * from                          to              by
 * (none)                        Empty           InitProducerId
 * Empty, Complete*              Empty           InitProducerId
 * Empty, Complete*              Ongoing         the first partition or group is added
 * Ongoing                       Ongoing         more are added
 * Ongoing                       PrepareCommit   EndTxn
 * Ongoing                       PrepareAbort    EndTxn, a timeout, InitProducerId of another producer
 * Empty, Complete*              PrepareAbort    EndTxn with transaction version 2, without partitions
 * PrepareCommit                 CompleteCommit  all markers are written
 * PrepareAbort                  CompleteAbort   all markers are written
 * Empty, Complete*              (none)          transactional.id.expiration.ms without a transaction
 * </pre>
 */
public enum TransactionState {

    /** The producer has its id and epoch, and no transaction yet. */
    EMPTY(0, "Empty"),
    /** Partitions or groups are part of a transaction. */
    ONGOING(1, "Ongoing"),
    /** The transaction is committed; its markers are being written. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** The transaction is aborted; its markers are being written. */
    PREPARE_ABORT(3, "PrepareAbort"),
    /** All partitions have their commit markers. */
    COMPLETE_COMMIT(4, "CompleteCommit"),
    /** All partitions have their abort markers. */
    COMPLETE_ABORT(5, "CompleteAbort"),
    /** Apache Kafka's name for an id that is being removed. Here that is one step, so no id has this state. */
    DEAD(6, "Dead"),
    /** Apache Kafka's name for a producer that is being fenced. Here that is one step, so no id has this state. */
    PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

    private final byte id;
    private final String text;

    TransactionState(int id, String text) {
        this.id = (byte) id;
        this.text = text;
    }

    /** The number in records. */
    public byte id() {
        return id;
    }

    /** The state with this number in a record. */
    public static @Nullable TransactionState ofId(int id) {
        return id >= 0 && id < DEAD.id ? values()[id] : null;
    }

    /** The state with this name. */
    public static @Nullable TransactionState ofName(String name) {
        for (TransactionState state : values()) {
            if (state.text.equals(name)) {
                return state;
            }
        }
        return null;
    }

    /** Whether the outcome is decided and markers are being written. */
    public boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Whether no transaction is open and no markers are pending. */
    public boolean isIdle() {
        return this == EMPTY || this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
    }

    /** The state that follows a prepared one. */
    TransactionState completed() {
        return this == PREPARE_COMMIT ? COMPLETE_COMMIT : COMPLETE_ABORT;
    }

    /** Whether a decision may lead from this state to another. */
    boolean canBecome(TransactionState next) {
        return switch (next) {
            case EMPTY -> isIdle();
            case ONGOING -> isIdle() || this == ONGOING;
            case PREPARE_COMMIT -> this == ONGOING;
            case PREPARE_ABORT -> isIdle() || this == ONGOING;
            case COMPLETE_COMMIT -> this == PREPARE_COMMIT;
            case COMPLETE_ABORT -> this == PREPARE_ABORT;
            case DEAD, PREPARE_EPOCH_FENCE -> false;
        };
    }

    /** The name that tools show. */
    @Override
    public String toString() {
        return text;
    }
}
