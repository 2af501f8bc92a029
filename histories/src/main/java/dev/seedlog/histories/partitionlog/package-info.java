/** Finds records that were lost, duplicated, reordered or skipped. Begin with {@code PartitionLogChecker}. */
package dev.seedlog.histories.partitionlog;
