/**
 * The transaction coordinator (KIP-98, KIP-890): the state of each transactional id, and the records that store this
 * state in {@code __transaction_state}.
 *
 * <p>{@link dev.seedlog.txn.TransactionStateMachine} is the coordinator's replicated state machine, and
 * {@link dev.seedlog.txn.TransactionState} defines the state transitions. A transaction ends in two phases. First, the
 * coordinator writes a prepare record with the outcome, and responds to the client once that record is committed. Only
 * then does {@link dev.seedlog.txn.MarkerSender} send transaction markers to the partitions. When all markers are
 * written, a second record completes the transaction. After a failover, the new coordinator resends the markers for all
 * prepared transactions.
 *
 * <p>In the original transaction protocol, a producer keeps the same epoch across transactions. With transaction
 * version 2 (EndTxn version 5 and later), every commit or abort bumps the epoch, so a delayed request from one
 * transaction cannot affect the next transaction.
 */
@NullMarked
package dev.seedlog.txn;

import org.jspecify.annotations.NullMarked;
