package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.RetainedBytes;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RetainedFramesTest {

    private static final int SIZE = 4096;

    private final FrameBuffers buffers = new FrameBuffers(1 << 26, new TimerQueue(new FakeClock()));
    private final RetainedFrames retainedFrames = new RetainedFrames(buffers);
    private final ConnectionFixture fixture = new ConnectionFixture();
    private final ClientConnection client = (ClientConnection) fixture.connect("10.0.0.1").handler;
    private final RequestContext request =
            new RequestContext(client, Api.PRODUCE, RequestHeader.builder().build(), SIZE);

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
        RetainedBytes retained = retainedFrames.retain(request, bytes);
        assertSame(bytes, retained.bytes());
        endTurn();
        assertEquals(SIZE, buffers.usedBytes(), "a lent buffer is not reused");
        retained.memory().release();
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void releasesASharedFrameAfterTheLastReturn() {
        MutableDirectBuffer frame = ownFrame();
        RetainedBytes one = retainedFrames.retain(request, new BufferSlice(frame, 0, 5));
        RetainedBytes other = retainedFrames.retain(request, new BufferSlice(frame, 5, 5));
        assertSame(one.memory(), other.memory());
        one.memory().release();
        endTurn();
        assertEquals(SIZE, buffers.usedBytes());
        other.memory().release();
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void aFrameInTheReceiveSlabIsCopied() {
        UnsafeBuffer slab = new UnsafeBuffer(new byte[] {1, 2, 3, 4});
        RetainedBytes retained = retainedFrames.retain(request, new BufferSlice(slab, 1, 2));
        assertNotSame(slab, retained.bytes().buffer());
        slab.setMemory(0, 4, (byte) 9);
        assertEquals(BufferSlice.of(new byte[] {2, 3}), retained.bytes());
    }

    @Test
    void theCopiedPartsOfAFrameUseOneBuffer() {
        List<BufferSlice> parts = IntStream.range(0, 500).mapToObj(i -> BufferSlice.of(new byte[] {(byte) i})).toList();
        assertEquals(parts, parts.stream().map(part -> retainedFrames.retain(request, part).bytes()).toList());
        assertEquals(SIZE, buffers.usedBytes());
    }

    @Test
    void retainedBytesStayChargedAfterTheClientDisconnects() {
        long before = fixture.budget.usedBytes();
        RetainedBytes retained = retainedFrames.retain(request, BufferSlice.of(new byte[SIZE]));
        assertEquals(before + SIZE, fixture.budget.usedBytes());
        client.close(CloseReason.OVER_LIMIT);
        assertEquals(SIZE, fixture.budget.usedBytes());
        retained.memory().release();
        assertEquals(0, fixture.budget.usedBytes());
    }
}
