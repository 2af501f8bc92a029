package dev.seedlog.server.share;

import dev.seedlog.base.FileRegion;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.share.StateBatch;
import java.util.List;

/**
 * The result of a share fetch for one partition.
 *
 * @param region the batches from the first to the last acquired record; the receiver releases it
 * @param heapBytes the memory that the region retains
 * @param acquired the offsets that the member has acquired
 */
record AcquiredBatches(TopicPartitionId id, FileRegion region, int heapBytes, List<StateBatch> acquired) {

    long count() {
        return acquired.stream().mapToLong(range -> range.lastOffset() - range.firstOffset() + 1).sum();
    }
}
