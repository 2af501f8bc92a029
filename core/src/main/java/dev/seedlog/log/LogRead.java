package dev.seedlog.log;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.MemoryRegion;
import dev.seedlog.env.DiskException;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read.
 *
 * @param outOfRange whether the offset is below the log start or above the log end (OFFSET_OUT_OF_RANGE)
 * @param cold whether the bytes are not in memory; the read succeeds after {@link PartitionLog.Listener#onPrefetched}
 * @param region the batches, from the one with the requested offset on. The first one is complete; the last
 *     one of several may be truncated. The caller must release the reference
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
     * Releases the region, and returns this result with its batches in the heap. A fetch does not wait with it, because
     * only a response is charged for its memory.
     *
     * @throws DiskException if the region cannot be read; the log's next read then suspects the segment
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
