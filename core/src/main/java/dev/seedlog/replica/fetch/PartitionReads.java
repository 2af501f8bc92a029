package dev.seedlog.replica.fetch;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The partitions that a shard reads for a fetch, in order.
 *
 * @param maxBytes the size limit of the whole response
 * @param mayCopy whether records may be copied into the heap now
 */
record PartitionReads(List<SessionPartition> partitions, FetchReader reader, int maxBytes, BooleanSupplier mayCopy) {
}
