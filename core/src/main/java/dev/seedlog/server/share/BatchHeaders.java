package dev.seedlog.server.share;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.record.RecordBatch;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the headers of the complete batches in a region. The records stay in the file. Small batches are read many at
 * a time, because a system call for each would cost more than the copy.
 */
final class BatchHeaders {

    private static final int WINDOW_BYTES = 16 * 1024;
    /** A read has at least the whole batch if that is a marker. */
    private static final int MIN_READ_BYTES = 256;
    private static final int MAX_SMALL_BATCH_BYTES = 2 * 1024;

    private final UnsafeBuffer window = new UnsafeBuffer(new byte[WINDOW_BYTES]);
    private final RecordBatch batch = new RecordBatch();
    private int windowPosition;
    private int windowBytes;
    private int position;
    private int nextPosition;

    /** Begins at the start of another region. */
    void rewind() {
        windowPosition = 0;
        windowBytes = 0;
        position = 0;
        nextPosition = 0;
    }

    /**
     * Moves to the next batch.
     *
     * @return false if the region has no further complete batch
     * @throws DiskException if the region cannot be read
     */
    boolean next(FileRegion region) {
        int previousBytes = nextPosition - position;
        position = nextPosition;
        int leftBytes = region.sizeBytes() - position;
        if (position + Math.min(leftBytes, MIN_READ_BYTES) > windowPosition + windowBytes) {
            boolean areSmall = previousBytes > 0 && previousBytes <= MAX_SMALL_BATCH_BYTES;
            windowPosition = position;
            windowBytes =
                    region.read(position, window, 0, Math.min(leftBytes, areSmall ? WINDOW_BYTES : MIN_READ_BYTES));
        }
        if (readBytes() < RecordBatch.HEADER_SIZE_BYTES) {
            return false;
        }
        int sizeBytes = batch.wrap(window, position - windowPosition).sizeBytes();
        nextPosition = position + sizeBytes;
        return sizeBytes >= RecordBatch.HEADER_SIZE_BYTES && sizeBytes <= leftBytes;
    }

    private int readBytes() {
        return windowPosition + windowBytes - position;
    }

    /** The current batch, of which only the header may be used. */
    RecordBatch batch() {
        return batch;
    }

    /** Whether the current batch is as small as a marker, and has the right checksum. */
    boolean isSmallAndValid() {
        return batch.sizeBytes() <= readBytes() && batch.isCrcValid();
    }

    /** The position of the current batch in the region. */
    int position() {
        return position;
    }

    /** The position after the current batch. */
    int nextPosition() {
        return nextPosition;
    }
}
