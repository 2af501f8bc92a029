package dev.seedlog.tier.manifest;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Chunk;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.task.TaskSteps;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Uploads an empty remote segment for records that a partition's only replica lost before it could upload them.
 *
 * <p>For example, the object store holds offsets 0 to 49, and the local segment with offsets 50 to 59 is lost, so the
 * local log starts at offset 60. A manifest cannot have a gap. This class uploads a segment for offsets 50 to 59 whose
 * only batch is empty and has offset 59. Consumers then skip the lost offsets, and uploads continue at offset 60.
 */
final class GapUpload {
    /** The segment counts as expired, so that it does not delay the retention of later segments. */
    private static final long UPLOADED_MS = 0;

    private final PartitionStores stores;
    private final BufferSlice batch;
    private final SegmentIndex index;

    /** Prepares the segment for the gap between the end of {@code uploaded} and the local log start offset. */
    GapUpload(PartitionStores stores, RemoteSegments uploaded, int leaderEpoch) {
        long baseOffset = uploaded.endOffset();
        long endOffset = stores.log.logStartOffset();
        // The lost records' epochs are unknown. A consumer sees no truncation if each epoch seems to end late.
        LeaderEpochCache epochs = new LeaderEpochCache();
        if (!epochs.assign(uploaded.epochOf(baseOffset - 1), baseOffset - 1)) {
            epochs.assign(0, baseOffset);
        }
        int lastEpoch = Math.max(epochs.latestEpoch(), stores.log.leaderEpochs().epochOf(endOffset - 1));
        epochs.assign(lastEpoch, endOffset - 1);
        ProducerSnapshot producers = stores.local.producersAt(endOffset);

        this.stores = stores;
        this.batch = MutableRecordBatch.empty(endOffset - 1, lastEpoch);
        this.index = new SegmentIndex(new SegmentName(baseOffset, endOffset, lastEpoch, leaderEpoch, SegmentName.GAP),
                /* logStartOffset= */ 0, UPLOADED_MS, List.of(chunkOf(batch, endOffset)), epochs.entries(), List.of(),
                producers == null ? BufferSlice.EMPTY : BufferSlice.of(producers.bytes()));
    }

    private static Chunk chunkOf(BufferSlice batch, long endOffset) {
        CRC32C checksum = new CRC32C();
        checksum.update(batch.toByteArray());
        return new Chunk(0, batch.lengthBytes(), endOffset, RecordBatch.NO_TIMESTAMP, (int) checksum.getValue());
    }

    /** Writes the batch and then the index, which makes the segment visible to a {@link SegmentSearch}. */
    void start(TaskSteps steps, Runnable onUploaded, Consumer<StoreError> onFailed) {
        stores.objects.store().put(key(BucketLayout.LOG_SUFFIX), batch, PutCondition.NONE,
                steps.then(version -> putIndex(steps, onUploaded, onFailed), onFailed));
    }

    private void putIndex(TaskSteps steps, Runnable onUploaded, Consumer<StoreError> onFailed) {
        stores.objects.store().put(key(BucketLayout.INDEX_SUFFIX), BufferSlice.of(index.encode()), PutCondition.NONE,
                steps.then(version -> onUploaded.run(), onFailed));
    }

    private String key(String suffix) {
        return stores.objects.key(index.name() + suffix);
    }
}
