/**
 * Checks transactions on partitions: whether they are atomic, and in an order that explains their reads. Single records
 * are checked in {@code partitionlog}. Begin with {@link dev.seedlog.histories.transaction.TransactionChecker}.
 */
@NullMarked
package dev.seedlog.histories.transaction;

import org.jspecify.annotations.NullMarked;
