package dev.seedlog.record;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a valid batch with another compression type or with consecutive offsets. The producer id and epoch, sequence
 * numbers, transactional flag and timestamps are preserved.
 */
public final class BatchRewriter {

    private final RecordReader reader;
    private final BatchBuilder builder;
    private boolean isInRecord;

    /** A rewriter that uses a shard's codecs. */
    public BatchRewriter(Codecs codecs, CompressionLevels levels, int maxDecompressedBytes) {
        this.reader = new RecordReader(codecs, maxDecompressedBytes);
        this.builder = new BatchBuilder(codecs, levels);
    }

    /**
     * Rewrites a batch.
     *
     * @param maxBatchBytes {@code max.message.bytes}, which also limits the memory that the rewrite needs
     * @return the new batch, valid until the next call
     * @throws BadBatchException if the new batch is larger than that
     */
    public BufferSlice rewrite(RecordBatch batch, Compression target, int maxBatchBytes) {
        begin(batch, target, maxBatchBytes);
        return requireNonNull(advance(Long.MAX_VALUE));
    }

    /**
     * Starts an incremental {@link #rewrite}. Until it completes, the batch must not change and no other code may use
     * the codecs.
     */
    public void begin(RecordBatch batch, Compression target, int maxBatchBytes) {
        builder.begin(batch.baseOffset(), target)
                .maxSize(maxBatchBytes)
                .leaderEpoch(batch.partitionLeaderEpoch())
                .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                .transactional(batch.isTransactional());
        reader.wrap(batch);
        isInRecord = false;
    }

    /**
     * Continues until the batch is complete, or {@link #work()} has reached a limit.
     *
     * @return the new batch; null if it is not complete
     * @throws BadBatchException if the new batch is too large
     */
    public @Nullable BufferSlice advance(long untilWork) {
        while (isInRecord || reader.nextToCopy()) {
            if (!isInRecord) {
                builder.beginCopy(reader.index(), reader);
            }
            isInRecord = !builder.copyPiece(reader);
            if (work() >= untilWork && (isInRecord || reader.hasNext())) {
                return null;
            }
        }
        return builder.build();
    }

    /** The {@link RecordWork} for this batch so far. */
    public long work() {
        return reader.work() + builder.work();
    }

    /** The size of the last batch without compression. */
    public int uncompressedSizeBytes() {
        return builder.uncompressedSizeBytes();
    }
}
