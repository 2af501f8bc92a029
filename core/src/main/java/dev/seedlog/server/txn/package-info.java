/**
 * The APIs of producer ids and transactions.
 * Begin with {@link dev.seedlog.server.txn.TransactionService}; {@code TransactionApis} has its rows.
 * {@code MarkerDelivery} sends the markers of ended transactions, and {@code WriteTxnMarkersHandler} appends them on
 * the partition's leader.
 *
 * <p>A handler converts requests and responses. The state of a transaction is in {@code dev.seedlog.txn}.
 */
@NullMarked
package dev.seedlog.server.txn;

import org.jspecify.annotations.NullMarked;
