package dev.seedlog.record;

import dev.seedlog.base.LateInit;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Computes CRC32C checksums of buffer ranges without copies or allocations. Each shard has one instance. */
public final class Crc32c {

    private static final int CHUNK_BYTES = 4_096;
    private static final int KEPT_BYTES = 1024 * 1024;

    private final CRC32C crc = new CRC32C();

    // Position and limit of a shared buffer must not change, so direct memory is read through a view. The view is kept,
    // because the same few buffers are used again.
    private @Nullable ByteBuffer viewed;
    @LateInit
    private ByteBuffer view;
    private byte @Nullable [] chunk;

    /** The checksum of {@code lengthBytes} bytes from {@code offset}, as the 32 bits that a batch stores. */
    public int compute(DirectBuffer buffer, int offset, int lengthBytes) {
        buffer.boundsCheck(offset, lengthBytes);
        crc.reset();
        if (buffer.byteArray() != null) {
            crc.update(buffer.byteArray(), buffer.wrapAdjustment() + offset, lengthBytes);
        } else if (buffer.byteBuffer() != null) {
            updateFromView(buffer.byteBuffer(), buffer.wrapAdjustment() + offset, lengthBytes);
        } else {
            updateInChunks(buffer, offset, lengthBytes);
        }
        return (int) crc.getValue();
    }

    private void updateFromView(ByteBuffer bytes, int position, int lengthBytes) {
        if (viewed != bytes) {
            viewed = bytes;
            view = bytes.duplicate();
        }
        view.limit(position + lengthBytes).position(position);
        crc.update(view);
    }

    /** For memory without an array or a ByteBuffer. */
    private void updateInChunks(DirectBuffer buffer, int offset, int lengthBytes) {
        if (chunk == null) {
            chunk = new byte[CHUNK_BYTES];
        }
        int done = 0;
        while (done < lengthBytes) {
            int part = Math.min(CHUNK_BYTES, lengthBytes - done);
            buffer.getBytes(offset + done, chunk, 0, part);
            crc.update(chunk, 0, part);
            done += part;
        }
    }

    /** Drops the view of a buffer that is too large to be reused. */
    void release() {
        if (viewed != null && viewed.capacity() > KEPT_BYTES) {
            viewed = null;
            view = ByteBuffer.allocate(0);
        }
    }
}
