package dev.seedlog.log.segment;

import dev.seedlog.record.RecordBatch;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the next valid batch after a corrupt region in a segment. Batch boundaries are unknown after corruption, so the
 * search tries every byte position. It runs incrementally.
 */
public final class BatchSearch {

    /** Indicates that no valid batch was found. */
    public static final long NONE = -1;

    private static final int SLICE_BYTES = 1_024 * 1_024;
    private static final int MAGIC_AT = RecordBatch.SIZE_UP_TO_MAGIC_BYTES - 1;

    private final BatchScan scan;
    private final Segment segment;
    private final UnsafeBuffer window;
    private long position;
    private long found = NONE;

    /** Starts at {@code from}. */
    public BatchSearch(BatchScan scan, Segment segment, int from) {
        this.scan = scan;
        this.segment = segment;
        this.position = from;
        this.window = new UnsafeBuffer(new byte[Math.min(SLICE_BYTES, segment.sizeBytes() - from)]);
    }

    /** Searches the next slice of the file, and returns true when the search is finished. */
    public boolean advance() {
        int read = (int) Math.min(window.capacity(), segment.sizeBytes() - position);
        if (read < RecordBatch.HEADER_SIZE_BYTES) {
            return true;
        }
        segment.file().read(position, window, 0, read);
        for (int at = 0; at + RecordBatch.HEADER_SIZE_BYTES <= read; at++) {
            if (mayBeBatch(at) && isBatch(position + at)) {
                found = position + at;
                return true;
            }
        }
        position += read - RecordBatch.HEADER_SIZE_BYTES + 1;
        return false;
    }

    /**
     * A cheap filter that rules out most positions without I/O, using the magic byte and the segment's offset range.
     */
    private boolean mayBeBatch(int at) {
        long offsetInSegment = window.getLong(at, ByteOrder.BIG_ENDIAN) - segment.baseOffset();
        return window.getByte(at + MAGIC_AT) == RecordBatch.MAGIC && offsetInSegment >= 0
                && offsetInSegment <= Integer.MAX_VALUE;
    }

    private boolean isBatch(long at) {
        return scan.start(segment.file(), at, segment.sizeBytes(), BatchScan.SCAN_BYTES).next() == BatchScan.Step.BATCH
                && scan.isCrcValid();
    }

    /** The position where the next slice begins. */
    public long position() {
        return position;
    }

    /** The position of the valid batch, or {@link #NONE}. If a batch was found, the scan is positioned at it. */
    public long found() {
        return found;
    }
}
