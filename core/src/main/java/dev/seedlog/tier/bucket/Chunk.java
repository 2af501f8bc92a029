package dev.seedlog.tier.bucket;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.Crc32c;

/**
 * A run of complete record batches within a remote segment. A chunk is the unit of reading and checksum verification.
 *
 * @param position the byte position of the first batch in the segment object
 * @param endOffset the offset after the last batch
 * @param maxTimestampMs the largest batch timestamp, or -1
 * @param checksum the CRC32C of all bytes, including the base offsets and leader epochs that batch checksums do not
 *     cover
 */
public record Chunk(long position, int sizeBytes, long endOffset, long maxTimestampMs, int checksum) {
    /**
     * Checks the bytes that were read for this chunk.
     *
     * @throws BadObjectException if they differ from those that were uploaded
     */
    public void check(BufferSlice bytes) {
        if (bytes.lengthBytes() != sizeBytes) {
            throw BadObjectException.corrupted("it ends before position " + (position + sizeBytes));
        } else if (new Crc32c().compute(bytes.buffer(), bytes.offset(), sizeBytes) != checksum) {
            throw BadObjectException.corrupted("the " + sizeBytes + " bytes at position " + position
                    + " have a wrong checksum");
        }
    }
}
