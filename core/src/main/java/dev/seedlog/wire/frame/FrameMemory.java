package dev.seedlog.wire.frame;

import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** Provides the buffers in which a connection assembles frames that arrive in several reads. */
public interface FrameMemory {

    /**
     * Returns a buffer for a frame. The buffer holds either the entire frame, or at least more bytes than have arrived.
     *
     * @param arrivedBytes the bytes of the frame that have arrived
     * @return null if there is no memory; then {@code onFree} is called once, in a later event loop iteration
     * @throws FrameSizeException if the process does not have enough memory at all
     */
    @Nullable MutableDirectBuffer acquire(int frameBytes, int arrivedBytes, Runnable onFree);

    /** Whether a frame of this size can get a buffer, if it waits long enough. */
    default boolean canHold(int frameBytes) {
        return true;
    }

    /** Releases a buffer. Its bytes are valid until the end of the event loop iteration. */
    void release(MutableDirectBuffer buffer);

    /** Calls back in a later event loop iteration. */
    void later(Runnable callback);
}
