package dev.seedlog.record;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Examines the bytes of consecutive corrupt batches to decide whether a replacement batch from another replica is
 * identical to the batch that was stored before the corruption. Matching offsets are not enough: replicas compact
 * independently, so batches at the same offset may contain different records. A valid batch counts as the original only
 * if at least two of three parts match: the base offset, the stored checksum, and the bytes that the checksum covers.
 */
public final class CorruptBatches {

    private final UnsafeBuffer bytes;
    private final long endOffset;

    /** Wraps corrupt bytes that start at a batch boundary. All their offsets were below {@code endOffset}. */
    public CorruptBatches(byte[] corrupted, long endOffset) {
        this.bytes = new UnsafeBuffer(corrupted);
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
