package dev.seedlog.monitor;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects an HTTP response body in chunks. A growing array would temporarily need three times the body's size. */
final class ResponseBody extends OutputStream {

    private final List<byte[]> chunks = new ArrayList<>();
    private long sizeBytes;

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /** Each call adds one chunk, so the caller should buffer its output. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        chunks.add(Arrays.copyOfRange(bytes, offset, offset + length));
        sizeBytes += length;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    void writeTo(OutputStream out) throws IOException {
        for (byte[] chunk : chunks) {
            out.write(chunk);
        }
    }
}
