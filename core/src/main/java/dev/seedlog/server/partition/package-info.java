/**
 * Handlers for partition-level APIs: Produce, Fetch, and the offset, producer state and log directory APIs. Each shard
 * serves these APIs for its own partitions. Start reading at {@link dev.seedlog.server.partition.PartitionService};
 * {@code PartitionApis} registers the APIs.
 *
 * <p>The handlers only translate requests and responses. Appends, reads and replication are implemented in
 * {@code dev.seedlog.replica}.
 */
@NullMarked
package dev.seedlog.server.partition;

import org.jspecify.annotations.NullMarked;
