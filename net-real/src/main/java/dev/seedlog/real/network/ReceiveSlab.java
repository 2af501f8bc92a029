package dev.seedlog.real.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A shard's receive buffer. In each event loop iteration, data from the shard's connections is read into consecutive
 * parts of the buffer. Data that does not fit stays in the kernel until the next iteration.
 */
final class ReceiveSlab {

    /** The limit for one connection in a turn, so that each gets its share. */
    private static final int MAX_PER_READ_BYTES = 256 * 1024;
    private static final int MIN_PER_READ_BYTES = 4 * 1024;

    private final ByteBuffer memory;
    private final UnsafeBuffer buffer;
    private int used;

    ReceiveSlab(int sizeBytes) {
        memory = ByteBuffer.allocateDirect(sizeBytes);
        buffer = new UnsafeBuffer(memory);
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** The position of the next bytes. */
    int used() {
        return used;
    }

    /** Whether the buffer is full for this turn. */
    boolean full() {
        return used > 0 && memory.capacity() - used < MIN_PER_READ_BYTES;
    }

    /** Starts a new turn. The bytes of the last one become invalid. */
    void reset() {
        used = 0;
    }

    /** The number of bytes that fit. */
    int headroomBytes() {
        return memory.capacity() - used;
    }

    /** A view of the free space. Call {@link #filled()} after writing to the view. */
    ByteBuffer headroom() {
        return memory.limit(memory.capacity()).position(used);
    }

    /** Takes the bytes that were put into {@link #headroom()}. */
    void filled() {
        used = memory.position();
    }

    /**
     * Reads from a connection.
     *
     * @return the number of bytes, or -1 at the end of the stream
     */
    int read(SocketChannel channel, int maxBytes) throws IOException {
        memory.limit(Math.min(memory.capacity(), used + Math.min(maxBytes, MAX_PER_READ_BYTES))).position(used);
        int read = channel.read(memory);
        used += Math.max(read, 0);
        return read;
    }
}
