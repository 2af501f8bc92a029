/**
 * Transactions (KIP-98, KIP-890): the state of each transactional id, and the records of {@code __transaction_state}.
 *
 * <p>{@link dev.seedlog.txn.TransactionMachine} is the replicated machine that a coordinator runs. {@link
 * dev.seedlog.txn.TransactionState} has the table of states. A transaction ends in two steps. The first record has the
 * decision, and the client gets its response when this record is committed. Only then are markers sent to the
 * partitions ({@link dev.seedlog.txn.MarkerSender}). When all are written, the second record completes the transaction.
 * A new coordinator sends the markers of all prepared transactions again.
 *
 * <p>In the first protocol a producer keeps its epoch from transaction to transaction. In the second (EndTxn 5 and
 * later) each end raises it, so a delayed request of one transaction cannot change the next.
 */
@NullMarked
package dev.seedlog.txn;

import org.jspecify.annotations.NullMarked;
