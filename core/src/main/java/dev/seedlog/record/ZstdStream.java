package dev.seedlog.record;

import java.nio.ByteBuffer;
import java.util.function.BiPredicate;
import org.agrona.BufferUtil;

/**
 * Calls a streaming function of zstd-jni with heap buffers.
 *
 * <p>When a node is embedded in an application, the application's kafka-clients dependency determines the zstd-jni
 * version. That version may accept only direct buffers, as 1.5.6 does. The bytes are copied through direct buffers only
 * in that case.
 */
final class ZstdStream {

    private final BiPredicate<ByteBuffer, ByteBuffer> onHeap;
    private final BiPredicate<ByteBuffer, ByteBuffer> direct;
    private ByteBuffer directTarget = ByteBuffer.allocate(0);
    private ByteBuffer directSource = ByteBuffer.allocate(0);
    private boolean acceptsHeapBuffers = true;

    /**
     * Takes both variants of a function of target and source.
     *
     * @param onHeap a lambda, because a reference to a missing method fails before its call
     */
    ZstdStream(BiPredicate<ByteBuffer, ByteBuffer> onHeap, BiPredicate<ByteBuffer, ByteBuffer> direct) {
        this.onHeap = onHeap;
        this.direct = direct;
    }

    /** Advances the positions of both buffers, and returns whether the frame is complete and flushed. */
    boolean advance(ByteBuffer target, ByteBuffer source) {
        if (acceptsHeapBuffers) {
            try {
                return onHeap.test(target, source);
            } catch (NoSuchMethodError e) {
                acceptsHeapBuffers = false;
            }
        }
        directTarget = withCapacity(directTarget, target.remaining());
        directSource =
                withCapacity(directSource, source.remaining()).put(0, source, source.position(), source.remaining());
        boolean isComplete = direct.test(directTarget, directSource);
        source.position(source.position() + directSource.position());
        target.put(directTarget.flip());
        return isComplete;
    }

    private static ByteBuffer withCapacity(ByteBuffer buffer, int lengthBytes) {
        if (buffer.isDirect() && buffer.capacity() >= lengthBytes) {
            return buffer.clear().limit(lengthBytes);
        }
        ByteBuffer larger = ByteBuffer.allocateDirect(lengthBytes);
        BufferUtil.free(buffer);
        return larger;
    }
}
