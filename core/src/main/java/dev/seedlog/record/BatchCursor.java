package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Iterates over consecutive batches and validates their lengths. The caller validates checksums with {@link
 * RecordBatch#isCrcValid()}.
 *
 * <p>After {@link #next()} has returned anything but {@link Step#BATCH}, the cursor does not advance.
 */
public final class BatchCursor {

    /** The result of {@link #next()}. */
    public enum Step {
        /** A complete batch of magic 2: {@link #batch()}. */
        BATCH,
        /** The end of the range. */
        END,
        /** An incomplete batch at the end of the range: a torn write, or the end of a fetch. */
        TORN,
        /** Bytes that no torn write can leave: an invalid length or another magic. */
        CORRUPT
    }

    private final RecordBatch batch = new RecordBatch();

    @LateInit
    private DirectBuffer buffer;
    private int position;
    private int end;
    private int maxBatchBytes;
    private String problem = "";

    /** Starts with the batch at {@code offset}. Batches may have any size. */
    public BatchCursor wrap(DirectBuffer batches, int offset, int lengthBytes) {
        return wrap(batches, offset, lengthBytes, Integer.MAX_VALUE);
    }

    /** Starts with the batch at {@code offset}. A batch larger than {@code maxBytes} is corrupt. */
    public BatchCursor wrap(DirectBuffer batches, int offset, int lengthBytes, int maxBytes) {
        batches.boundsCheck(offset, lengthBytes);
        this.buffer = batches;
        this.position = offset;
        this.end = offset + lengthBytes;
        this.maxBatchBytes = maxBytes;
        this.problem = "";
        return this;
    }

    /** Advances to the next batch. */
    public Step next() {
        int remaining = end - position;
        if (remaining == 0) {
            return Step.END;
        }
        if (remaining < RecordBatch.LENGTH_PREFIX_BYTES) {
            return stop(Step.TORN, "only ", remaining, " bytes of a batch's offset and length");
        }
        int batchLength = buffer.getInt(position + RecordBatch.BATCH_LENGTH_AT, ByteOrder.BIG_ENDIAN);
        long sizeBytes = (long) RecordBatch.LENGTH_PREFIX_BYTES + batchLength;
        if (remaining >= RecordBatch.SIZE_UP_TO_MAGIC_BYTES && batchLength > 0) {
            byte magic = buffer.getByte(position + RecordBatch.MAGIC_AT);
            if (magic != RecordBatch.MAGIC) {
                return stop(Step.CORRUPT, "a batch of magic ", magic, " where only 2 is supported");
            }
        }
        if (sizeBytes < RecordBatch.HEADER_SIZE_BYTES) {
            return stop(Step.CORRUPT, "a batch header declares ", sizeBytes, " bytes, less than its own size");
        }
        if (sizeBytes > maxBatchBytes) {
            return stop(Step.CORRUPT, "a batch header declares ", sizeBytes, " bytes, more than the limit");
        }
        if (sizeBytes > remaining) {
            return stop(Step.TORN, "a batch ends ", sizeBytes - remaining, " bytes early");
        }
        batch.wrap(buffer, position);
        position += (int) sizeBytes;
        return Step.BATCH;
    }

    private Step stop(Step step, String before, long number, String after) {
        problem = before + number + after;
        return step;
    }

    /** The current batch; valid until the next call of {@link #next()}. */
    public RecordBatch batch() {
        return batch;
    }

    /** The position in the buffer after the current batch. */
    public int position() {
        return position;
    }

    /** The error message after TORN or CORRUPT. */
    public String problem() {
        return problem;
    }

    /** See {@link RecordBatch#release}. */
    public void release() {
        wrap(BufferSlice.EMPTY.buffer(), 0, 0);
        batch.release();
    }
}
