package dev.seedlog.tier.bucket;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.Crc32c;

/**
 * Whole batches of an uploaded segment, which are read and verified together.
 *
 * @param position the position of the first batch in the object
 * @param endOffset the offset after the last batch
 * @param maxTimestampMs the largest timestamp of the batches, or -1
 * @param checksum the CRC32C of all bytes, including the offsets and epochs that the batches' own checksums leave out
 */
public record Chunk(long position, int sizeBytes, long endOffset, long maxTimestampMs, int checksum) {
    /**
     * Checks the bytes that were read for this chunk.
     *
     * @throws BadObjectException if they differ from those that were uploaded
     */
    public void check(BufferSlice bytes) {
        if (bytes.lengthBytes() != sizeBytes) {
            throw BadObjectException.damaged("it ends before position " + (position + sizeBytes));
        } else if (new Crc32c().compute(bytes.buffer(), bytes.offset(), sizeBytes) != checksum) {
            throw BadObjectException.damaged("the " + sizeBytes + " bytes at position " + position
                    + " have a wrong checksum");
        }
    }
}
