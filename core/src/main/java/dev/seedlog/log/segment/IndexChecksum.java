package dev.seedlog.log.segment;

import dev.seedlog.env.DiskFile;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checksum of an index: the sum of a hash of each entry and its number. An append adds to it, and a truncation
 * subtracts from it, so neither reads the other entries.
 */
final class IndexChecksum {

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Receives the entries of a file. */
    @FunctionalInterface
    interface EntryVisitor {
        void visit(UnsafeBuffer buffer, int at);
    }

    private IndexChecksum() {
    }

    /** Mixes a value into a hash. Another value or another hash always has another result. */
    static long mix(long hash, long value) {
        long mixed = (hash ^ value) * GOLDEN_RATIO;
        return mixed ^ mixed >>> Integer.SIZE;
    }

    /** The part of one entry, whose size is even. */
    static long ofEntry(int number, UnsafeBuffer buffer, int at, int entryBytes) {
        long hash = mix(GOLDEN_RATIO, number);
        for (int i = 0; i < entryBytes; i += Short.BYTES) {
            hash = mix(hash, buffer.getShort(at + i, ByteOrder.BIG_ENDIAN));
        }
        return hash;
    }

    /**
     * Reads the entries from {@code from} to before {@code to}, and returns their part. Those that the file lacks count
     * as zeros.
     *
     * @param chunk the buffer to read into
     */
    static long ofFile(DiskFile file, UnsafeBuffer chunk, int entryBytes, int from, int to, EntryVisitor visitor) {
        long sum = 0;
        for (int number = from; number < to;) {
            int lengthBytes = Math.min(to - number, chunk.capacity() / entryBytes) * entryBytes;
            int read = file.read((long) number * entryBytes, chunk, 0, lengthBytes);
            chunk.setMemory(read, lengthBytes - read, (byte) 0);
            for (int at = 0; at < lengthBytes; at += entryBytes) {
                sum += ofEntry(number++, chunk, at, entryBytes);
                visitor.visit(chunk, at);
            }
        }
        return sum;
    }
}
