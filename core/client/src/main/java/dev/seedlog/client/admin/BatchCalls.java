package dev.seedlog.client.admin;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Describes the batches of a partition, including those of open and aborted transactions, without their records. */
public final class BatchCalls {

    private static final int FETCH_BYTES = 1024 * 1024;

    /** What a batch means to a consumer of committed records. */
    public enum Kind {
        /** Records outside of a transaction. */
        PLAIN,
        /** Records of a transaction. */
        TRANSACTIONAL,
        /** The marker that commits the producer's transaction. */
        COMMIT,
        /** The marker that aborts the producer's transaction. */
        ABORT,
        /** Nothing, because compaction has removed the records. */
        EMPTY
    }

    /** One batch, which ends before {@code nextOffset}. */
    public record Batch(Kind kind, long baseOffset, long nextOffset, long producerId) {
    }

    private BatchCalls() {
    }

    /**
     * Describes at least one batch, starting with the batch that contains an offset below the high watermark.
     *
     * @param reader called on the event loop
     */
    public static AdminCall<List<Batch>> describe(TopicPartition partition, long offset,
            Supplier<RecordReader> reader) {
        return RecordCalls.fetch(partition, offset, FETCH_BYTES, records -> {
            try {
                List<Batch> batches = batchesOf(((Payload.Bytes) records).slice(), reader.get());
                return batches.isEmpty() ? corrupt() : AdminCall.Response.of(batches);
            } catch (BadBatchException e) {
                return corrupt();
            }
        });
    }

    private static AdminCall.Response<List<Batch>> corrupt() {
        return AdminCall.Response.failed(ErrorCode.CORRUPT_MESSAGE.code(), null);
    }

    private static List<Batch> batchesOf(BufferSlice slice, RecordReader reader) {
        List<Batch> batches = new ArrayList<>();
        BatchCursor cursor = new BatchCursor().wrap(slice.buffer(), slice.offset(), slice.lengthBytes());
        while (cursor.next() == BatchCursor.Step.BATCH) {
            RecordBatch batch = cursor.batch();
            batches.add(new Batch(kindOf(batch, reader), batch.baseOffset(), batch.nextOffset(), batch.producerId()));
        }
        reader.release();
        return batches;
    }

    private static Kind kindOf(RecordBatch batch, RecordReader reader) {
        if (batch.recordCount() == 0) {
            return Kind.EMPTY;
        }
        if (!batch.isControl()) {
            return batch.isTransactional() ? Kind.TRANSACTIONAL : Kind.PLAIN;
        }
        boolean isCommit = reader.wrap(batch).next() && ControlRecordType.of(reader) == ControlRecordType.COMMIT;
        return isCommit ? Kind.COMMIT : Kind.ABORT;
    }
}
