package dev.seedlog.record;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The damaged bytes of consecutive batches, as evidence of what they were. Each replica compacts by itself, so batches
 * with the same offset may have different records. A valid batch is the original only if two of three parts are equal:
 * the base offset, the stored checksum, and the bytes that the checksum covers.
 */
public final class DamagedBatches {

    private final UnsafeBuffer bytes;
    private final long endOffset;

    /** Wraps bytes that begin where a batch began. All their offsets were below {@code endOffset}. */
    public DamagedBatches(byte[] damaged, long endOffset) {
        this.bytes = new UnsafeBuffer(damaged);
        this.endOffset = endOffset;
    }

    /** The stored base offset of the batch at a position, which may be wrong; -1 if the bytes end before it. */
    public long baseOffsetAt(int position) {
        return bytes.capacity() - position < Long.BYTES ? -1
                : bytes.getLong(position + RecordBatch.BASE_OFFSET_AT, ByteOrder.BIG_ENDIAN);
    }

    /** Whether the bytes prove that this valid batch was at a position. */
    public boolean wasAt(int position, RecordBatch batch) {
        if (batch.sizeBytes() > bytes.capacity() - position || batch.nextOffset() > endOffset) {
            return false;
        }
        boolean hasChecksum = isEqual(position, batch, RecordBatch.CRC_AT, RecordBatch.ATTRIBUTES_AT);
        boolean hasContent = isEqual(position, batch, RecordBatch.ATTRIBUTES_AT, batch.sizeBytes());
        long storedOffset = baseOffsetAt(position);
        if (storedOffset == batch.baseOffset()) {
            return hasChecksum || hasContent;
        }
        // A producer may have sent the same bytes again, and the stored offset may rightly be that of the repetition.
        return hasChecksum && hasContent && (storedOffset < batch.baseOffset() || storedOffset >= endOffset);
    }

    private boolean isEqual(int position, RecordBatch batch, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes.getByte(position + at) != batch.buffer().getByte(batch.bufferOffset() + at)) {
                return false;
            }
        }
        return true;
    }
}
