package dev.seedlog.record;

import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.agrona.MutableDirectBuffer;

/** Compresses with gzip (RFC 1952). The output is a single gzip member with no file name or timestamp. */
final class GzipCompressor extends Compressor {

    private static final byte[] HEADER = {0x1F, (byte) 0x8B, 8, 0, 0, 0, 0, 0, 0, (byte) 0xFF};
    private static final int CHUNK_BYTES = 8 * 1_024;

    private final Deflater deflater;
    private final CRC32 crc = new CRC32();
    private final byte[] chunk = new byte[CHUNK_BYTES];

    GzipCompressor(int level) {
        deflater = new Deflater(level, true);
    }

    @Override
    int begin(MutableDirectBuffer target, int targetOffset) {
        deflater.reset();
        crc.reset();
        target.putBytes(targetOffset, HEADER);
        return targetOffset + HEADER.length;
    }

    @Override
    int add(byte[] source, int from, int lengthBytes, boolean last, MutableDirectBuffer target, int targetOffset) {
        crc.update(source, from, lengthBytes);
        deflater.setInput(source, from, lengthBytes);
        if (last) {
            deflater.finish();
        }
        int at = targetOffset;
        while (last ? !deflater.finished() : !deflater.needsInput()) {
            int produced = deflater.deflate(chunk, 0, CHUNK_BYTES);
            target.putBytes(at, chunk, 0, produced);
            at += produced;
        }
        // The deflater would keep the source.
        deflater.setInput(chunk, 0, 0);
        if (!last) {
            return at;
        }
        target.putInt(at, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
        target.putInt(at + Integer.BYTES, (int) deflater.getBytesRead(), ByteOrder.LITTLE_ENDIAN);
        return at + 2 * Integer.BYTES;
    }

    @Override
    void close() {
        deflater.end();
    }
}
