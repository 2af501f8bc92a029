/**
 * The APIs of producer ids and transactions. {@link dev.seedlog.server.txn.TransactionApis} has the rows; begin
 * there. {@code MarkerDelivery} sends the markers of ended transactions, and {@code WriteTxnMarkersHandler} appends
 * them on the partition's leader.
 *
 * <p>A handler converts requests and responses. The state of a transaction is in {@code dev.seedlog.txn}.
 */
package dev.seedlog.server.txn;
