/**
 * Handlers for the producer id and transaction APIs. Start reading at
 * {@link dev.seedlog.server.txn.TransactionService}; {@code TransactionApis} registers the APIs. {@code MarkerDelivery}
 * sends commit and abort markers, and {@code WriteTxnMarkersHandler} appends them on the partition leader.
 *
 * <p>The handlers only translate requests and responses. Transaction state is managed in {@code dev.seedlog.txn}.
 */
@NullMarked
package dev.seedlog.server.txn;

import org.jspecify.annotations.NullMarked;
