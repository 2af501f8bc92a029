package dev.seedlog.log;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.MemoryRegion;
import dev.seedlog.env.DiskException;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading from a log.
 *
 * @param outOfRange whether the offset is below the log start or above the log end (OFFSET_OUT_OF_RANGE)
 * @param cold whether the data must first be prefetched from disk; retry after
 *     {@link PartitionLog.Listener#onPrefetched}
 * @param region the batches, starting with the batch that contains the requested offset. The first batch is always
 *     complete, but the region may end with a partial batch. The caller must release the reference
 * @param mayGrow whether later appends could add to the result; if not, a fetch need not wait for more
 */
public record LogRead(boolean outOfRange, boolean cold, @Nullable FileRegion region, boolean mayGrow) {

    public static final LogRead OUT_OF_RANGE = new LogRead(true, false, null, false);
    public static final LogRead NOTHING = new LogRead(false, false, null, true);
    public static final LogRead COLD = new LogRead(false, true, null, true);

    /** There is a batch, but it exceeds the size limit. */
    public static final LogRead TOO_LARGE = new LogRead(false, false, null, false);

    public static LogRead found(FileRegion region, boolean mayGrow) {
        return new LogRead(false, false, region, mayGrow);
    }

    /** The number of bytes found. */
    public int sizeBytes() {
        return region == null ? 0 : region.sizeBytes();
    }

    /**
     * Copies the batches to the heap and releases the file region. A fetch does not wait for more data while holding
     * the copy, because the memory is accounted for only once it is part of a response.
     *
     * @throws DiskException if the region cannot be read; the next read then reports the segment to the scrubber
     */
    public LogRead copied() {
        if (region == null) {
            return this;
        }
        try {
            UnsafeBuffer copy = new UnsafeBuffer(new byte[region.sizeBytes()]);
            return region.read(0, copy, 0, copy.capacity()) < copy.capacity() ? NOTHING
                    : found(new MemoryRegion(new BufferSlice(copy, 0, copy.capacity())), false);
        } finally {
            region.release();
        }
    }
}
