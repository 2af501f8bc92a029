package dev.seedlog.server.share;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.record.RecordBatch;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Iterates over the headers of the complete batches in a file region, without loading the entire region. Small batches
 * are read many at a time, because one system call per batch would cost more than copying their records.
 */
final class BatchHeaders {

    private static final int WINDOW_BYTES = 16 * 1024;
    /** Large enough for a single read to cover an entire transaction marker batch. */
    private static final int MIN_READ_BYTES = 256;
    private static final int MAX_SMALL_BATCH_BYTES = 2 * 1024;

    private final UnsafeBuffer window = new UnsafeBuffer(new byte[WINDOW_BYTES]);
    private final RecordBatch batch = new RecordBatch();
    private int windowPosition;
    private int windowBytes;
    private int position;
    private int nextPosition;

    /** Resets the position to the start of a new region. */
    void rewind() {
        windowPosition = 0;
        windowBytes = 0;
        position = 0;
        nextPosition = 0;
    }

    /**
     * Advances to the next batch.
     *
     * @return false if the region has no more complete batches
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
