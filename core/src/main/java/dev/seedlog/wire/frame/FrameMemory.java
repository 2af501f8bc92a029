package dev.seedlog.wire.frame;

import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** The source of buffers for a connection's frames that arrive in several pieces. */
public interface FrameMemory {

    /**
     * Returns a buffer for a frame. It has room for the whole frame, or for more than has arrived.
     *
     * @param arrivedBytes the bytes of the frame that have arrived
     * @return null if there is no memory; then {@code onFree} is called once, in a later turn
     * @throws FrameSizeException if the process does not have enough memory at all
     */
    @Nullable MutableDirectBuffer acquire(int frameBytes, int arrivedBytes, Runnable onFree);

    /** Whether a frame of this size can get a buffer, if it waits long enough. */
    default boolean canHold(int frameBytes) {
        return true;
    }

    /** Releases a buffer. Its bytes are valid until the end of the turn. */
    void release(MutableDirectBuffer buffer);

    /** Calls back in a later turn. */
    void later(Runnable callback);
}
