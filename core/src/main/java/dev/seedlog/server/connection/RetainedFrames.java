package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.frame.FrameBuffers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/**
 * Keeps received request frames alive while other shards process them. A frame that has a dedicated buffer is passed on
 * without copying. A small frame in the shared receive buffer is copied, because that buffer is needed for the next
 * read.
 *
 * <p>The retained bytes count against the memory account of the client that sent them.
 */
public final class RetainedFrames {

    private final FrameBuffers buffers;
    private final List<RetainedBuffer> ofTurn = new ArrayList<>();
    private int open;

    /** Starts with no retained frames. */
    RetainedFrames(FrameBuffers buffers) {
        this.buffers = buffers;
    }

    /**
     * Request bytes that are retained for use by another shard.
     *
     * @param bytes the retained bytes
     * @param retainedBuffer the buffer reference, which the other shard releases when it has finished
     */
    public record RetainedSlice(BufferSlice bytes, RetainedBuffer retainedBuffer) {
    }

    /** Retains part of a frame for another shard. The frame must have arrived in this event loop iteration. */
    public RetainedSlice retain(RequestOrigin client, BufferSlice bytes) {
        for (int i = 0; i < ofTurn.size(); i++) {
            if (ofTurn.get(i).buffer() == bytes.buffer()) {
                ofTurn.get(i).retainAgain();
                return new RetainedSlice(bytes, ofTurn.get(i));
            }
        }
        MutableDirectBuffer own = buffers.keepReleased(bytes.buffer());
        if (own != null) {
            RetainedBuffer retainedBuffer = begin(client, own);
            ofTurn.add(retainedBuffer);
            return new RetainedSlice(bytes, retainedBuffer);
        }
        MutableDirectBuffer copy = buffers.take(bytes.lengthBytes());
        copy.putBytes(0, bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        return new RetainedSlice(new BufferSlice(copy, 0, bytes.lengthBytes()), begin(client, copy));
    }

    private RetainedBuffer begin(RequestOrigin client, MutableDirectBuffer buffer) {
        open++;
        client.charge(buffer.capacity());
        return new RetainedBuffer(client, buffer);
    }

    /** Called when another shard releases its reference to a buffer. */
    public void returned(RetainedBuffer retainedBuffer) {
        if (retainedBuffer.returnedByOne()) {
            open--;
            retainedBuffer.client().charge(-retainedBuffer.buffer().capacity());
            buffers.release(retainedBuffer.buffer());
        }
    }

    /** Whether all retained buffers have been released. */
    boolean isEmpty() {
        return open == 0;
    }

    /** Ends the event loop iteration. Frames received in this iteration can no longer be retained. */
    void endTurn() {
        ofTurn.clear();
    }
}
