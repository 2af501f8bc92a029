package dev.seedlog.wire.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.DirectBytes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class FrameBuffersTest {

    private static final int LARGE_BYTES = 3_000_000;

    private final FrameBuffers buffers = new FrameBuffers(Long.MAX_VALUE, new TimerQueue(new FakeClock()));
    private final MutableDirectBuffer large = buffers.acquire(LARGE_BYTES, () -> {});
    private final BufferSlice frame = new BufferSlice(large, 0, LARGE_BYTES);

    @Test
    void aBufferThatIsNotReusedIsFreedAtTheEndOfTheIteration() {
        buffers.release(large);
        assertEquals(LARGE_BYTES, frame.toByteArray().length);
        assertTrue(DirectBytes.freedBy(buffers::endTurn) >= LARGE_BYTES);
        assertThrows(IndexOutOfBoundsException.class, () -> frame.buffer().getByte(0));
    }

    @Test
    void aFrameThatIsKeptForAnotherShardIsNotFreed() {
        large.putByte(LARGE_BYTES - 1, (byte) 7);
        buffers.release(large);
        BufferSlice kept = buffers.keep(frame, 0);
        buffers.endTurn();
        assertEquals(7, kept.buffer().getByte(LARGE_BYTES - 1));
    }
}
