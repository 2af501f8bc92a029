/**
 * Changes the leaders, ISRs and replicas of existing partitions. Each change is built by
 * {@link dev.seedlog.controller.partition.PartitionChangeBuilder}; start there.
 */
@NullMarked
package dev.seedlog.controller.partition;

import org.jspecify.annotations.NullMarked;
