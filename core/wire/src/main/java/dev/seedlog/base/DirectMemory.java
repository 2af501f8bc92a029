package dev.seedlog.base;

import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;

/**
 * Frees direct buffers explicitly. A broker allocates so little heap that direct memory can run out before the next
 * garbage collection, and the JDK's request for a collection has no effect with {@code -XX:+DisableExplicitGC}.
 */
public final class DirectMemory {

    private static final byte[] EMPTY = {};

    private DirectMemory() {
    }

    /**
     * Empties a buffer, and frees its memory if the memory is direct. Only the buffer's owner may call this, at a point
     * where the owner could also reuse the buffer: no other thread may be using it. A {@link BufferSlice} of the buffer
     * then fails its bounds check, but reading through another wrapper of the same memory could crash the JVM.
     */
    public static void free(DirectBuffer buffer) {
        ByteBuffer memory = buffer.byteBuffer();
        buffer.wrap(EMPTY);
        BufferUtil.free(memory);
    }
}
