package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.frame.FrameBuffers;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RetainedFramesTest {

    private static final int SIZE = 4096;

    private final FrameBuffers buffers = new FrameBuffers(1 << 26, new TimerQueue(new FakeClock()));
    private final RetainedFrames retainedFrames = new RetainedFrames(buffers);
    private final ConnectionFixture fixture = new ConnectionFixture();
    private final ClientConnection client = (ClientConnection) fixture.connect("10.0.0.1").handler;

    /** A frame in a receive buffer of its own. */
    private MutableDirectBuffer ownFrame() {
        MutableDirectBuffer frame = buffers.acquire(SIZE, () -> {});
        buffers.release(frame);
        return frame;
    }

    private void endTurn() {
        retainedFrames.endTurn();
        buffers.endTurn();
    }

    @Test
    void passesOnALargeFrameWithoutACopy() {
        BufferSlice bytes = new BufferSlice(ownFrame(), 10, 20);
        RetainedFrames.RetainedSlice retained = retainedFrames.retain(client, bytes);
        assertSame(bytes, retained.bytes());
        endTurn();
        assertEquals(SIZE, buffers.usedBytes(), "a lent buffer is not reused");
        retainedFrames.returned(retained.retainedBuffer());
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void releasesASharedFrameAfterTheLastReturn() {
        MutableDirectBuffer frame = ownFrame();
        RetainedFrames.RetainedSlice one = retainedFrames.retain(client, new BufferSlice(frame, 0, 5));
        RetainedFrames.RetainedSlice other = retainedFrames.retain(client, new BufferSlice(frame, 5, 5));
        assertSame(one.retainedBuffer(), other.retainedBuffer());
        retainedFrames.returned(one.retainedBuffer());
        endTurn();
        assertEquals(SIZE, buffers.usedBytes());
        retainedFrames.returned(other.retainedBuffer());
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void aFrameInTheReceiveSlabIsCopied() {
        UnsafeBuffer slab = new UnsafeBuffer(new byte[] {1, 2, 3, 4});
        RetainedFrames.RetainedSlice retained = retainedFrames.retain(client, new BufferSlice(slab, 1, 2));
        assertNotSame(slab, retained.bytes().buffer());
        slab.setMemory(0, 4, (byte) 9);
        assertEquals(BufferSlice.of(new byte[] {2, 3}), retained.bytes());
    }

    @Test
    void reservedBytesAreChargedToTheirClient() {
        long before = fixture.budget.usedBytes();
        RetainedBuffer retainedBuffer = retainedFrames
                .retain(client, new BufferSlice(new UnsafeBuffer(new byte[SIZE]), 0, SIZE)).retainedBuffer();
        assertEquals(before + SIZE, fixture.budget.usedBytes());
        retainedFrames.returned(retainedBuffer);
        assertEquals(before, fixture.budget.usedBytes());
    }
}
