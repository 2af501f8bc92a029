package dev.seedlog.real.network;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A direct buffer that holds output for several connections. The buffer is reused once all of that output has been
 * sent.
 */
final class SendChunk {

    private final ByteBuffer memory;
    private final UnsafeBuffer buffer;
    private Part[] parts = new Part[8];
    private int partCount;
    private int liveParts;
    private int used;

    SendChunk(int sizeBytes) {
        memory = ByteBuffer.allocateDirect(sizeBytes);
        buffer = new UnsafeBuffer(memory);
    }

    int headroom() {
        return memory.capacity() - used;
    }

    /** An empty part at the end of the chunk. */
    Part newPart() {
        if (partCount == parts.length) {
            parts = Arrays.copyOf(parts, 2 * partCount);
        }
        if (parts[partCount] == null) {
            parts[partCount] = new Part(memory.duplicate());
        }
        Part part = parts[partCount++];
        part.view.limit(used).position(used);
        liveParts++;
        return part;
    }

    /** A part over the next {@code lengthBytes} bytes, which the caller fills. */
    Part newPart(int lengthBytes) {
        Part part = newPart();
        used += lengthBytes;
        part.view.limit(used);
        return part;
    }

    /**
     * Releases a part.
     *
     * @return true if it was the last one, so that the chunk is empty
     */
    boolean freePart() {
        liveParts--;
        if (liveParts == 0) {
            partCount = 0;
            used = 0;
        }
        return liveParts == 0;
    }

    /** Frees the memory without waiting for a garbage collection. */
    void destroy() {
        BufferUtil.free(memory);
    }

    /**
     * A range of the chunk that holds output for one connection. The view's position is the number of bytes already
     * sent. The chunk reuses instances.
     */
    final class Part extends SendPart {

        private final ByteBuffer view;

        private Part(ByteBuffer view) {
            this.view = view;
        }

        /** The remaining bytes. Writing advances the position. */
        ByteBuffer view() {
            return view;
        }

        SendChunk chunk() {
            return SendChunk.this;
        }

        /** Whether this part ends at the end of the chunk, so that it can be extended. */
        boolean endsWhereChunkDoes() {
            return view.limit() == used;
        }

        /** Appends bytes, which must fit in the chunk. */
        void append(DirectBuffer source, int offset, int lengthBytes) {
            buffer.putBytes(used, source, offset, lengthBytes);
            used += lengthBytes;
            view.limit(used);
        }

        @Override
        int remaining() {
            return view.remaining();
        }
    }
}
