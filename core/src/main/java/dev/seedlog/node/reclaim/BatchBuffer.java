package dev.seedlog.node.reclaim;

import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Holds a slice of a log across event loop iterations, and iterates over the slice's complete batches. */
final class BatchBuffer {
    /** The normal size of a slice. A slice is larger only if its first batch is larger. */
    static final int SLICE_BYTES = 256 * 1_024;
    private static final int MAX_BYTES = 16 << 20;

    private final String owner;
    private final BatchCursor cursor = new BatchCursor();
    private UnsafeBuffer buffer = new UnsafeBuffer(new byte[0]);
    private @Nullable RecordBatch current;

    /** @param owner names the log in error messages */
    BatchBuffer(String owner) {
        this.owner = owner;
    }

    /** Returns the memory for the next slice. The caller fills the memory, and then calls {@link #begin}. */
    UnsafeBuffer reserve(int lengthBytes) {
        if (lengthBytes > MAX_BYTES) {
            throw new UnverifiedLogException(owner + " has a batch that is too large to compare");
        }
        if (lengthBytes > buffer.capacity()) {
            buffer = new UnsafeBuffer(new byte[lengthBytes]);
        }
        return buffer;
    }

    void begin(int lengthBytes) {
        cursor.wrap(buffer, 0, lengthBytes);
        advance();
    }

    /** The current batch, whose checksum is valid; null after the last complete batch. */
    @Nullable RecordBatch current() {
        return current;
    }

    void advance() {
        BatchCursor.Step step = cursor.next();
        current = step == BatchCursor.Step.BATCH ? cursor.batch() : null;
        if (step == BatchCursor.Step.CORRUPT || current != null && !current.isCrcValid()) {
            throw corruption();
        }
    }

    UnverifiedLogException corruption() {
        return new UnverifiedLogException(owner + " has a corrupt batch");
    }
}
