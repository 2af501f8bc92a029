/** Finds records that were lost, duplicated, reordered or skipped. Start with {@code PartitionLogChecker}. */
@NullMarked
package dev.seedlog.histories.partitionlog;

import org.jspecify.annotations.NullMarked;
