package dev.seedlog.tier;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory of a shard's cached chunks, which is outside the heap and reused. On the heap, chunks live long enough for
 * the collector to copy them, and its pauses would delay producers by hundreds of milliseconds.
 */
final class ChunkBuffers {
    /** Smaller buffers are not worth a native allocation. */
    private static final int MIN_DIRECT_BYTES = 64 * 1024;
    /** A chunk that would use less of a buffer stays on the heap. */
    private static final int MIN_USED_DIVISOR = 4;

    private final int bufferBytes;
    private final Deque<MutableDirectBuffer> free = new ArrayDeque<>();

    ChunkBuffers(int bufferBytes) {
        this.bufferBytes = bufferBytes;
    }

    /** The memory that a chunk of this size takes. */
    int memoryBytes(int chunkBytes) {
        return fits(chunkBytes) ? bufferBytes : chunkBytes;
    }

    /** Whether a chunk of this size gets a buffer that is reused. */
    boolean fits(int chunkBytes) {
        return chunkBytes >= bufferBytes / MIN_USED_DIVISOR && chunkBytes <= bufferBytes;
    }

    /** Copies a chunk. The copy is valid until {@link #release}. */
    BufferSlice store(BufferSlice chunk) {
        if (!fits(chunk.lengthBytes())) {
            return BufferSlice.of(chunk.toByteArray());
        }
        MutableDirectBuffer buffer = free.isEmpty() ? allocate() : free.pop();
        buffer.putBytes(0, chunk.buffer(), chunk.offset(), chunk.lengthBytes());
        return new BufferSlice(buffer, 0, chunk.lengthBytes());
    }

    private MutableDirectBuffer allocate() {
        try {
            if (bufferBytes >= MIN_DIRECT_BYTES) {
                return new UnsafeBuffer(ByteBuffer.allocateDirect(bufferBytes));
            }
        } catch (OutOfMemoryError e) {
            // Connections have taken the direct memory, and their budget leaves as much of the heap.
        }
        return new UnsafeBuffer(new byte[bufferBytes]);
    }

    /** Leaves the free buffers to the collector. */
    void dropFree() {
        free.clear();
    }

    void release(BufferSlice chunk) {
        if (fits(chunk.lengthBytes())) {
            free.push((MutableDirectBuffer) chunk.buffer());
        }
    }
}
