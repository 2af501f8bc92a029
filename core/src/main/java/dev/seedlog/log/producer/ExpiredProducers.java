package dev.seedlog.log.producer;

import dev.seedlog.record.RecordBatch;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the batches of expired producers during a replay. A compacted segment can contain batches from millions of
 * short-lived producers, whose state would not fit in the heap.
 *
 * <p>A producer has expired if its batch has an old timestamp, and the log's latest snapshot covers the batch but omits
 * the producer. The timestamp alone is not enough, because an active producer may write old timestamps.
 */
final class ExpiredProducers {

    private final SnapshotFiles snapshots;
    private final long expiredBeforeMs;
    /** The offset of the latest snapshot; {@link SnapshotFiles#NONE} if it is missing or corrupt. */
    private long snapshotOffset;
    /** The sorted producer ids in that snapshot; null until a batch needs them. */
    private long @Nullable [] activeIds;

    ExpiredProducers(SnapshotFiles snapshots, long expiredBeforeMs) {
        this.snapshots = snapshots;
        this.expiredBeforeMs = expiredBeforeMs;
        this.snapshotOffset = snapshots.latest(Long.MAX_VALUE);
    }

    /** Whether the batch's producer has expired. */
    boolean includesProducerOf(RecordBatch batch) {
        if (!batch.hasProducerId() || batch.lastOffset() >= snapshotOffset || batch.maxTimestamp() >= expiredBeforeMs) {
            return false;
        }
        if (activeIds == null) {
            List<ProducerEntry> entries = snapshots.read(snapshotOffset);
            if (entries == null) {
                snapshotOffset = SnapshotFiles.NONE;
                return false;
            }
            activeIds = entries.stream().mapToLong(ProducerEntry::producerId).sorted().toArray();
        }
        return Arrays.binarySearch(activeIds, batch.producerId()) < 0;
    }
}
