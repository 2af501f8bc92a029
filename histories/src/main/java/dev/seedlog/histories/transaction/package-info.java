/**
 * Checks that Kafka transactions are atomic and can be ordered consistently with their reads. Individual records are
 * checked in {@code partitionlog}. Start with {@link dev.seedlog.histories.transaction.TransactionChecker}.
 */
@NullMarked
package dev.seedlog.histories.transaction;

import org.jspecify.annotations.NullMarked;
