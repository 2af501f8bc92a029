package dev.seedlog.real.base;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * Caches {@code ByteBuffer} views of Agrona buffers for NIO calls. One view is cached for each position in a gathering
 * write, because successive writes nearly always use the same buffers.
 */
public final class NioViews {

    private static final int INITIAL_PLACES = 16;
    private static final int KEPT_BYTES = 1024 * 1024;

    private ByteBuffer[] views = new ByteBuffer[INITIAL_PLACES];
    private Object[] sources = new Object[INITIAL_PLACES];

    /** The views by position. The array changes when it has to grow. */
    public ByteBuffer[] array() {
        return views;
    }

    /** A view of a range at a position. */
    public ByteBuffer put(int place, DirectBuffer buffer, int offset, int lengthBytes) {
        ensure(place);
        buffer.boundsCheck(offset, lengthBytes);
        byte[] array = buffer.byteArray();
        Object source = array != null ? array : buffer.byteBuffer();
        if (source == null) {
            throw new IllegalArgumentException("the buffer is not backed by an array or a ByteBuffer");
        }
        if (sources[place] != source) {
            sources[place] = source;
            views[place] = array != null ? ByteBuffer.wrap(array) : buffer.byteBuffer().duplicate();
        }
        int from = buffer.wrapAdjustment() + offset;
        return views[place].limit(from + lengthBytes).position(from);
    }

    /** A view of a range at the first position. It is not kept if the buffer is large. */
    public ByteBuffer once(DirectBuffer buffer, int offset, int lengthBytes) {
        ByteBuffer view = put(0, buffer, offset, lengthBytes);
        forgetLarge(1);
        return view;
    }

    /** Drops views of large buffers, which would keep these alive. */
    public void forgetLarge(int places) {
        for (int i = 0; i < places; i++) {
            if (views[i].capacity() > KEPT_BYTES) {
                sources[i] = null;
                views[i] = null;
            }
        }
    }

    private void ensure(int place) {
        if (place >= views.length) {
            int capacity = Math.max(place + 1, 2 * views.length);
            views = Arrays.copyOf(views, capacity);
            sources = Arrays.copyOf(sources, capacity);
        }
    }
}
