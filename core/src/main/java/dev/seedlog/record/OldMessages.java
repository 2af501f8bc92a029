package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * Detects the legacy message formats 0 and 1, which Kafka 4 still serves but Seedlog cannot read. These formats store
 * the offset, length and magic byte at the same positions as a record batch. The checksum distinguishes a legacy
 * message from a batch whose magic byte is corrupt.
 */
public final class OldMessages {

    /** The way to remove such records. */
    public static final String REMEDY = "While Kafka is still running, wait until retention or compaction has removed"
            + " their segments, or copy the records to a new topic and delete the old topic";

    private static final int MIN_SIZE_BYTES = 26;

    private OldMessages() {
    }

    /** The declared size of the legacy message that these bytes appear to start with; 0 for any other magic value. */
    public static long declaredSizeBytes(BufferSlice bytes) {
        if (bytes.lengthBytes() < RecordBatch.SIZE_UP_TO_MAGIC_BYTES) {
            return 0;
        }
        byte magic = bytes.buffer().getByte(bytes.offset() + RecordBatch.MAGIC_AT);
        long sizeBytes = (long) RecordBatch.LENGTH_PREFIX_BYTES + intAt(bytes, RecordBatch.BATCH_LENGTH_AT);
        return magic >= 0 && magic < RecordBatch.MAGIC && sizeBytes >= MIN_SIZE_BYTES ? sizeBytes : 0;
    }

    /** Whether these bytes start with a complete, valid legacy message. */
    public static boolean isAtStartOf(BufferSlice bytes) {
        long sizeBytes = declaredSizeBytes(bytes);
        if (sizeBytes == 0 || sizeBytes > bytes.lengthBytes()) {
            return false;
        }
        CRC32 crc = new CRC32();
        for (int at = RecordBatch.MAGIC_AT; at < sizeBytes; at++) {
            crc.update(bytes.buffer().getByte(bytes.offset() + at));
        }
        return (int) crc.getValue() == intAt(bytes, RecordBatch.LENGTH_PREFIX_BYTES);
    }

    private static int intAt(BufferSlice bytes, int position) {
        return bytes.buffer().getInt(bytes.offset() + position, ByteOrder.BIG_ENDIAN);
    }
}
