/**
 * The APIs of partitions: Produce, Fetch, offsets, producers and log directories. Each shard serves them for its own
 * partitions.
 * Begin with {@link dev.seedlog.server.partition.PartitionService}; {@code PartitionApis} has its rows.
 *
 * <p>A handler converts requests and responses. Appends, reads and replication are in {@code dev.seedlog.replica}.
 */
@NullMarked
package dev.seedlog.server.partition;

import org.jspecify.annotations.NullMarked;
