package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.MemoryCharge;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.request.memory.RetainedBytes;
import dev.seedlog.wire.frame.FrameBuffers;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps received request frames alive while other shards process them. A frame that has a dedicated buffer is passed on
 * without copying. A small frame in the shared receive buffer is copied, because that buffer is needed for the next
 * read.
 */
public final class RetainedFrames {
    private final FrameBuffers buffers;
    /** The buffer that was retained last in this event loop iteration. Its frame may have more parts. */
    private @Nullable RetainedBuffer current;
    /** The position for the next part in {@link #current}, if the parts are copied. */
    private int copiedBytes;

    /** Starts with no retained frames. */
    RetainedFrames(FrameBuffers buffers) {
        this.buffers = buffers;
    }

    /**
     * Retains part of the frame that is being handled, and adds its buffer to the request's charge. The other shard may
     * modify that part. All parts of a frame use the same buffer, because a frame can have thousands of tiny parts.
     */
    public RetainedBytes retain(RequestContext request, BufferSlice bytes) {
        if (current == null || current.charge != request.charge()) {
            BufferSlice kept = buffers.keep(bytes, request.requestBytes());
            current = new RetainedBuffer(request.charge(), (MutableDirectBuffer) kept.buffer());
            copiedBytes = bytes.lengthBytes();
            return new RetainedBytes(kept, current);
        }
        BufferSlice kept = bytes;
        if (bytes.buffer() != current.buffer) {
            current.buffer.putBytes(copiedBytes, bytes.buffer(), bytes.offset(), bytes.lengthBytes());
            kept = new BufferSlice(current.buffer, copiedBytes, bytes.lengthBytes());
            copiedBytes += bytes.lengthBytes();
        }
        current.retain();
        return new RetainedBytes(kept, current);
    }

    /** Ends the event loop iteration. Frames received in this iteration can no longer be retained. */
    void endTurn() {
        current = null;
    }

    /** A buffer that returns to the pool when the last shard has released it. */
    private final class RetainedBuffer implements Retainable {
        private final MemoryCharge charge;
        private final MutableDirectBuffer buffer;
        private int holders = 1;

        RetainedBuffer(MemoryCharge charge, MutableDirectBuffer buffer) {
            this.charge = charge;
            this.buffer = buffer;
            charge.retain();
            charge.add(buffer.capacity());
        }

        @Override
        public void retain() {
            holders++;
            charge.retain();
        }

        @Override
        public void release() {
            if (--holders == 0) {
                charge.add(-buffer.capacity());
                buffers.release(buffer);
            }
            charge.release();
        }

        @Override
        public void park() {
            charge.park();
        }

        @Override
        public void unpark() {
            charge.unpark();
        }
    }
}
