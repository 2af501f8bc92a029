package dev.seedlog.replica.fetch;

import java.util.List;

/**
 * The partitions that a shard reads for a fetch, in order.
 *
 * @param maxBytes the size limit of the whole response
 */
record PartitionReads(List<SessionPartition> partitions, FetchReader reader, int maxBytes) {
}
