package dev.seedlog.wire.frame;

import dev.seedlog.base.BufferSlice;
import org.agrona.DirectBuffer;

/** Receives the frames of a connection in order. */
@FunctionalInterface
public interface FrameHandler {

    /**
     * A frame is complete. Its bytes are valid until the end of the event loop iteration.
     *
     * @param offset the position of the message, after the size
     * @param lengthBytes the size of the message
     * @return false if the connection was closed, to drop the rest of the input
     */
    boolean onFrame(DirectBuffer buffer, int offset, int lengthBytes);

    /**
     * A frame has an invalid size. The stream cannot be parsed any further, so the connection must be closed. This may
     * be called in the timer phase of the event loop, if an earlier frame had to wait for memory.
     */
    default void onBadSize(FrameSizeException problem) {
        throw problem;
    }

    /**
     * A frame has ended that the {@link FrameMemory} cannot hold.
     *
     * @param head its first bytes; the others were dropped
     * @return false if the connection was closed
     */
    default boolean onDropped(BufferSlice head, int frameBytes) {
        onBadSize(new FrameSizeException("there is no memory for a frame of " + frameBytes + " bytes"));
        return false;
    }
}
