package dev.seedlog.log.compaction;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.RecordBatch;
import org.agrona.concurrent.UnsafeBuffer;

/** A buffered writer that appends the batches retained by compaction to a new segment. */
final class CleanedSegment {

    private static final int BUFFER_BYTES = 64 * 1_024;

    private final Segment segment;
    private final int indexIntervalBytes;
    private final RecordBatch batch = new RecordBatch();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_BYTES]);
    private int buffered;

    CleanedSegment(Segment segment, int indexIntervalBytes) {
        this.segment = segment;
        this.indexIntervalBytes = indexIntervalBytes;
    }

    /**
     * Appends a batch.
     *
     * @throws BadBatchException if rewritten batches have grown beyond the largest size of a segment
     */
    void add(BufferSlice bytes) {
        if ((long) segment.sizeBytes() + buffered + bytes.lengthBytes() > Integer.MAX_VALUE) {
            throw new BadBatchException(BatchError.TOO_LARGE, "the compacted batches do not fit into a segment");
        }
        if (buffered + bytes.lengthBytes() > BUFFER_BYTES) {
            flush();
        }
        int position = segment.sizeBytes() + buffered;
        if (bytes.lengthBytes() > BUFFER_BYTES) {
            write(bytes);
        } else {
            buffer.putBytes(buffered, bytes.buffer(), bytes.offset(), bytes.lengthBytes());
            buffered += bytes.lengthBytes();
        }
        segment.noteBatch(batch.wrap(bytes.buffer(), bytes.offset()), position, indexIntervalBytes);
    }

    /** Writes the buffered batches. */
    void flush() {
        if (buffered > 0) {
            write(new BufferSlice(buffer, 0, buffered));
            buffered = 0;
        }
    }

    private void write(BufferSlice bytes) {
        segment.write(new BufferSlice[] {bytes}, 1, bytes.lengthBytes());
    }

    Segment segment() {
        return segment;
    }
}
