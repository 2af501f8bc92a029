/**
 * Transactions. {@code TransactionalProducer} sends in them, and {@code ConsumeTransformProduce} transforms records
 * from topic to topic exactly once.
 */
@NullMarked
package dev.seedlog.client.txn;

import org.jspecify.annotations.NullMarked;
