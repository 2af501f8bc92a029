package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.FrameMemory;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Charges a connection's buffers to its memory account. A request's receive buffer grows by a factor of 16 as data
 * arrives. A client must therefore actually send 1/16 of the memory that is allocated for it, and growing the buffer
 * copies at most 1/15 of the request.
 */
final class ConnectionMemory implements FrameMemory {

    private static final int GROWTH = 16;
    private static final int MARGIN_PART = 4;

    private final MemoryAccount account;
    private final FrameBuffers buffers;
    private final Runnable onResumed;
    private long frameBytes;
    private long networkBytes;
    private long stateBytes;

    /**
     * Starts without buffers.
     *
     * @param onResumed runs when a frame no longer waits for memory
     */
    ConnectionMemory(MemoryAccount account, FrameBuffers buffers, Runnable onResumed) {
        this.onResumed = onResumed;
        this.account = account;
        this.buffers = buffers;
    }

    /** The largest frame that fits into so many bytes, together with the buffer that it grows from. */
    static long maxFrameBytes(long memoryBytes) {
        return memoryBytes / (GROWTH + 1) * GROWTH;
    }

    /** The smallest budget for a frame, with a margin for other connections. */
    static long minBudgetBytes(int frameBytes) {
        return frameBytes + frameBytes / MARGIN_PART;
    }

    @Override
    public @Nullable MutableDirectBuffer acquire(int sizeBytes, int arrivedBytes, Runnable onFree) {
        int wantedBytes = sizeBytes;
        while (wantedBytes > FrameBuffers.MIN_BYTES && wantedBytes / GROWTH > arrivedBytes) {
            wantedBytes /= GROWTH;
        }
        int capacity = FrameBuffers.capacityFor(wantedBytes);
        boolean isFrameStarted = frameBytes > FrameBuffers.MIN_BYTES;
        // The smallest buffer costs no more than the bytes that would wait for it.
        if (capacity > FrameBuffers.MIN_BYTES && !account.mayAllocate(capacity, isFrameStarted)) {
            account.awaitBuffer(capacity, isFrameStarted, () -> {
                onFree.run();
                onResumed.run();
            });
            return null;
        }
        // Charge first: a large allocation is slow, and other shards must see the reservation in the meantime.
        account.charge(capacity);
        MutableDirectBuffer buffer = buffers.acquire(capacity, onFree);
        if (buffer != null) {
            frameBytes += capacity;
        } else {
            account.charge(-capacity);
        }
        return buffer;
    }

    @Override
    public boolean canHold(int sizeBytes) {
        return account.canHold((long) sizeBytes + sizeBytes / GROWTH);
    }

    @Override
    public void release(MutableDirectBuffer buffer) {
        frameBytes -= buffer.capacity();
        account.charge(-buffer.capacity());
        buffers.release(buffer);
    }

    /** Keeps a complete frame for a later event loop iteration. */
    BufferSlice keep(BufferSlice frame) {
        BufferSlice kept = buffers.keep(frame, 0);
        frameBytes += kept.buffer().capacity();
        account.charge(kept.buffer().capacity());
        return kept;
    }

    /** Releases a frame that {@link #keep} returned. Its bytes are valid until the end of the event loop iteration. */
    void releaseKept(BufferSlice frame) {
        release((MutableDirectBuffer) frame.buffer());
    }

    @Override
    public void later(Runnable callback) {
        buffers.later(callback);
    }

    /**
     * Charges the change of the memory that is not granted in advance.
     *
     * @param newNetworkBytes the memory of queued responses and of TLS
     * @param newStateBytes all other memory that the connection keeps between requests
     */
    void update(long newNetworkBytes, long newStateBytes) {
        account.charge(newNetworkBytes - networkBytes + newStateBytes - stateBytes);
        networkBytes = newNetworkBytes;
        stateBytes = newStateBytes;
    }

    /** The memory of frames and requests, which returns to 0 when all are complete. */
    long requestBytes() {
        return account.bytes() - networkBytes - stateBytes;
    }

    /** The buffer of the incomplete or kept frame. */
    long frameBytes() {
        return frameBytes;
    }

    /** The memory of queued responses and of TLS. */
    long networkBytes() {
        return networkBytes;
    }
}
