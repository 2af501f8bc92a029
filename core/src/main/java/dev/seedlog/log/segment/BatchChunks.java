package dev.seedlog.log.segment;

import static java.util.Objects.requireNonNull;

import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.record.BatchCursor;
import java.nio.ByteOrder;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a segment into memory in chunks, each containing at least one complete batch. */
public final class BatchChunks {

    private static final int CHUNK_BYTES = 128 * 1_024;
    private static final int LENGTH_AT = 8;

    private @Nullable UnsafeBuffer chunk;

    /**
     * Loads batches starting at {@code position}. The first batch is loaded in full regardless of size, followed by as
     * much data as fits in the buffer, so the last batch may be partial. The data is valid until the next call.
     *
     * @throws CorruptFileException if the file is shorter than expected
     */
    public BatchCursor load(Segment segment, int position) {
        return requireNonNull(tryLoad(segment, position, sizeBytes -> true));
    }

    /** Like {@link #load}, but returns null if {@code mayAllocate} rejects the buffer needed for an oversized batch. */
    public @Nullable BatchCursor tryLoad(Segment segment, int position, IntPredicate mayAllocate) {
        int left = segment.sizeBytes() - position;
        if (chunk == null) {
            chunk = new UnsafeBuffer(new byte[CHUNK_BYTES]);
        }
        UnsafeBuffer buffer = chunk;
        int size = read(segment, position, buffer, Math.min(left, CHUNK_BYTES));
        if (size >= LENGTH_AT + Integer.BYTES) {
            long first = LENGTH_AT + Integer.BYTES + (long) buffer.getInt(LENGTH_AT, ByteOrder.BIG_ENDIAN);
            if (first > size && first <= left) {
                if (!mayAllocate.test((int) first)) {
                    return null;
                }
                buffer = new UnsafeBuffer(new byte[(int) first]);
                size = read(segment, position, buffer, (int) first);
            }
        }
        return new BatchCursor().wrap(buffer, 0, size);
    }

    private static int read(Segment segment, int position, UnsafeBuffer into, int size) {
        int read = segment.file().read(position, into, 0, size);
        if (read < size) {
            throw new CorruptFileException(segment.file().path(), "it ends at " + (position + read) + " where "
                    + segment.sizeBytes() + " bytes were expected");
        }
        return read;
    }

    /** Releases the memory. */
    public void release() {
        chunk = null;
    }
}
