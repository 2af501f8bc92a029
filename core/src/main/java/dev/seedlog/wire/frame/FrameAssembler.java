package dev.seedlog.wire.frame;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Connection;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the byte stream of a connection into length-prefixed frames.
 *
 * <p>A frame that is entirely within the receive buffer is passed on without copying. Otherwise the bytes received so
 * far are copied to a buffer from the {@link FrameMemory}, and the rest of the frame is received directly into that
 * buffer. If the buffer fills up before the frame is complete, it is replaced by a larger buffer. The frame size is
 * validated before any memory is allocated.
 */
public final class FrameAssembler {

    private static final int SIZE_BYTES = Integer.BYTES;
    private static final int TLS_HANDSHAKE = 0x1603;
    private static final int TLS_ALERT = 0x1503;
    /** The first bytes of HAProxy's PROXY protocol headers: "PROX" in version 1, and two line breaks in version 2. */
    private static final int PROXY_V1_START = 0x50524F58;
    private static final int PROXY_V2_START = 0x0D0A0D0A;
    private static final int HEAD_BYTES = 1024;

    private final Connection connection;
    private final FrameMemory buffers;
    private int largestBytes;
    private final FrameHandler handler;

    /** The size of the incomplete frame, and how many bytes of this size were received. */
    private int size;
    private int sizeFilled;

    /** The buffer of the incomplete frame, and the number of bytes in it. */
    private @Nullable MutableDirectBuffer partial;
    private int partialFilled;
    /** The first bytes of an incomplete frame that the memory cannot hold. */
    private byte @Nullable [] droppedHead;

    /** Received bytes that are split later, because reads are held or a frame waits for memory. */
    private @Nullable DirectBuffer waiting;
    /** The former {@link #waiting} while it is split. */
    private @Nullable DirectBuffer resumed;
    private boolean needsMemory;
    private boolean resuming;
    private boolean hasProgressed;

    /** Whether the owner accepts no frames, and whether that pauses reads even before any bytes have arrived. */
    private boolean held;
    private boolean pausesWhileHeld;
    /** Whether reads are paused for any reason. */
    private boolean paused;
    private boolean closed;

    /**
     * An assembler for one connection.
     *
     * @param largestBytes the size limit of a frame
     */
    public FrameAssembler(Connection connection, FrameMemory buffers, int largestBytes, FrameHandler handler) {
        this.connection = connection;
        this.buffers = buffers;
        this.largestBytes = largestBytes;
        this.handler = handler;
    }

    /** Changes the size limit for the next frames. */
    public void limit(int newLargestBytes) {
        largestBytes = newLargestBytes;
    }

    /** The number of bytes still needed to complete the current frame or its size prefix; 0 between frames. */
    public int missingBytes() {
        return sizeFilled == SIZE_BYTES ? size - partialFilled : (SIZE_BYTES - sizeFilled) % SIZE_BYTES;
    }

    /** The memory of received bytes that are split later. It does not come from the {@link FrameMemory}. */
    public int waitingBytes() {
        return waiting == null ? 0 : waiting.byteArray().length;
    }

    /** Whether this side has stopped reading from the connection. */
    boolean areReadsPaused() {
        return paused;
    }

    /** Whether an incomplete frame holds a buffer, and has received nothing since the last call. */
    public boolean pollStalled() {
        boolean isStalled = partial != null && !hasProgressed;
        hasProgressed = false;
        return isStalled;
    }

    /** Processes received bytes. */
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        hasProgressed = true;
        if (closed) {
            return;
        }
        if (buffer == partial) {
            partialFilled += length;
            if (partialFilled == size) {
                finishPartial();
            } else if (partialFilled == partial.capacity()) {
                collect(buffer, 0, 0);
            }
        } else if (waiting != null) {
            waiting = joined(waiting, buffer, offset, length);
        } else if (held) {
            keep(buffer, offset, length);
        } else {
            split(buffer, offset, offset + length);
        }
        pauseOrResume();
    }

    /**
     * Pauses or resumes reads. Frames that were already received wait too, and are handled in a later event loop
     * iteration: the caller may be in the middle of a response. Only the assembler controls the connection's reads,
     * because they also pause while a frame waits for memory.
     */
    public void holdReads(boolean hold) {
        hold(hold, /* pausesReads= */ true);
    }

    /** Like {@code holdReads(true)}, but reads until more bytes arrive, so that a disconnect is still noticed. */
    public void holdNextFrame() {
        hold(true, /* pausesReads= */ false);
    }

    private void hold(boolean hold, boolean pausesReads) {
        held = hold;
        pausesWhileHeld = pausesReads;
        if (!hold && waiting != null && !needsMemory && !resuming) {
            resuming = true;
            buffers.later(this::resume);
        }
        pauseOrResume();
    }

    private void resume() {
        resuming = false;
        splitWaiting();
        pauseOrResume();
    }

    /** Releases the buffer after the connection was closed. */
    public void close() {
        closed = true;
        waiting = null;
        if (partial != null) {
            buffers.release(partial);
            partial = null;
        }
    }

    private void split(DirectBuffer buffer, int from, int to) {
        int at = from;
        while (!closed && (at < to || sizeFilled == SIZE_BYTES)) {
            if (sizeFilled < SIZE_BYTES) {
                at = readSize(buffer, at, to);
                if (sizeFilled == SIZE_BYTES && (size <= 0 || size > largestBytes)) {
                    rejectSize();
                    return;
                }
            } else {
                int missing = size - partialFilled;
                if (!continueFrame(buffer, at, to - at)) {
                    return;
                }
                at += missing;
                if (held && !closed && at < to) {
                    keep(buffer, at, to - at);
                    return;
                }
            }
        }
    }

    /** Returns whether the frame has ended. */
    private boolean continueFrame(DirectBuffer buffer, int offset, int available) {
        if (partial == null && droppedHead == null && available >= size) {
            sizeFilled = 0;
            handOn(buffer, offset, size);
        } else if (isDropped()) {
            return drop(buffer, offset, Math.min(size - partialFilled, available));
        } else if (collect(buffer, offset, available) && partialFilled == size) {
            finishPartial();
        } else {
            return false;
        }
        return true;
    }

    private boolean isDropped() {
        if (droppedHead == null && partial == null && !buffers.canHold(size)) {
            droppedHead = new byte[HEAD_BYTES];
        }
        return droppedHead != null;
    }

    /** Returns whether the frame has ended. A client may not read its error before it has sent all of it. */
    private boolean drop(DirectBuffer buffer, int offset, int length) {
        byte[] head = requireNonNull(droppedHead);
        if (partialFilled < HEAD_BYTES) {
            buffer.getBytes(offset, head, partialFilled, Math.min(length, HEAD_BYTES - partialFilled));
        }
        partialFilled += length;
        if (partialFilled < size) {
            return false;
        }
        droppedHead = null;
        partialFilled = 0;
        sizeFilled = 0;
        if (!handler.onDropped(BufferSlice.of(head), size)) {
            close();
        }
        return true;
    }

    private void splitWaiting() {
        if (waiting != null && !held && !needsMemory && !closed) {
            resumed = waiting;
            waiting = null;
            split(resumed, 0, resumed.capacity());
            resumed = null;
        }
    }

    private void keep(DirectBuffer buffer, int offset, int length) {
        waiting = buffer == resumed ? new UnsafeBuffer(buffer, offset, length)
                : joined(new UnsafeBuffer(new byte[0]), buffer, offset, length);
    }

    private int readSize(DirectBuffer buffer, int from, int to) {
        int at = from;
        while (sizeFilled < SIZE_BYTES && at < to) {
            size = (size << Byte.SIZE) | (buffer.getByte(at++) & 0xFF);
            sizeFilled++;
        }
        return at;
    }

    private void rejectSize() {
        close();
        handler.onBadSize(new FrameSizeException("a frame of " + size
                + " bytes is not allowed; it must be 1 to " + largestBytes + likelyCause()));
    }

    private String likelyCause() {
        if (size == PROXY_V1_START || size == PROXY_V2_START) {
            return "; the peer sent a PROXY protocol header, which is not supported; turn off the PROXY protocol in"
                    + " the load balancer";
        }
        return looksLikeTls() ? "; the peer seems to use TLS on a plaintext connection, or the reverse" : "";
    }

    /** Whether the size prefix is really the start of a TLS record: a handshake or an alert of any version. */
    private boolean looksLikeTls() {
        int start = size >>> Short.SIZE;
        return start == TLS_HANDSHAKE || start == TLS_ALERT;
    }

    private void pauseOrResume() {
        boolean pause = (held && pausesWhileHeld) || waiting != null;
        if (pause == paused || closed) {
            return;
        }
        paused = pause;
        if (pause) {
            connection.pauseReads();
        } else {
            connection.resumeReads();
        }
    }

    /**
     * Copies bytes to the buffer of the incomplete frame, at most up to its end.
     *
     * @return false if they wait for memory, or the frame was rejected
     */
    private boolean collect(DirectBuffer buffer, int offset, int available) {
        int copied = Math.min(available, size - partialFilled);
        int arrived = partialFilled + copied;
        if ((partial == null || partial.capacity() < Math.min(size, arrived + 1)) && !grow(arrived)) {
            if (!closed) {
                needsMemory = true;
                keep(buffer, offset, available);
                pauseOrResume();
            }
            return false;
        }
        requireNonNull(partial).putBytes(partialFilled, buffer, offset, copied);
        partialFilled = arrived;
        if (arrived < size) {
            connection.receiveInto(partial, arrived, Math.min(size, partial.capacity()) - arrived);
        }
        return true;
    }

    private boolean grow(int arrived) {
        MutableDirectBuffer larger;
        try {
            larger = buffers.acquire(size, arrived, this::memoryIsFree);
        } catch (FrameSizeException e) {
            close();
            handler.onBadSize(e);
            return false;
        }
        if (larger == null) {
            return false;
        }
        if (partial != null) {
            larger.putBytes(0, partial, 0, partialFilled);
            buffers.release(partial);
        }
        partial = larger;
        hasProgressed = true;
        return true;
    }

    private void finishPartial() {
        MutableDirectBuffer frame = requireNonNull(partial);
        partial = null;
        partialFilled = 0;
        sizeFilled = 0;
        buffers.release(frame);
        handOn(frame, 0, size);
    }

    private void handOn(DirectBuffer buffer, int offset, int length) {
        if (!handler.onFrame(buffer, offset, length)) {
            close();
        }
    }

    private void memoryIsFree() {
        needsMemory = false;
        splitWaiting();
        pauseOrResume();
    }

    /** Copies, because earlier frames in both buffers stay valid until the end of the event loop iteration. */
    private static DirectBuffer joined(DirectBuffer first, DirectBuffer second, int offset, int length) {
        UnsafeBuffer both = new UnsafeBuffer(new byte[first.capacity() + length]);
        both.putBytes(0, first, 0, first.capacity());
        both.putBytes(first.capacity(), second, offset, length);
        return both;
    }
}
