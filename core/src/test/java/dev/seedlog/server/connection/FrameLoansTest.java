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

class FrameLoansTest {

    private static final int SIZE = 4096;

    private final FrameBuffers buffers = new FrameBuffers(1 << 26, new TimerQueue(new FakeClock()));
    private final FrameLoans loans = new FrameLoans(buffers);
    private final ConnectionFixture fixture = new ConnectionFixture();
    private final ClientConnection client = (ClientConnection) fixture.connect("10.0.0.1").handler;

    /** A frame in a receive buffer of its own. */
    private MutableDirectBuffer ownFrame() {
        MutableDirectBuffer frame = buffers.acquire(SIZE, () -> {});
        buffers.release(frame);
        return frame;
    }

    private void endTurn() {
        loans.endTurn();
        buffers.endTurn();
    }

    @Test
    void lendsALargeFrameWithoutACopy() {
        BufferSlice bytes = new BufferSlice(ownFrame(), 10, 20);
        FrameLoans.Lent lent = loans.lend(client, bytes);
        assertSame(bytes, lent.bytes());
        endTurn();
        assertEquals(SIZE, buffers.usedBytes(), "a lent buffer is not reused");
        loans.returned(lent.loan());
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void releasesASharedFrameAfterTheLastReturn() {
        MutableDirectBuffer frame = ownFrame();
        FrameLoans.Lent one = loans.lend(client, new BufferSlice(frame, 0, 5));
        FrameLoans.Lent other = loans.lend(client, new BufferSlice(frame, 5, 5));
        assertSame(one.loan(), other.loan());
        loans.returned(one.loan());
        endTurn();
        assertEquals(SIZE, buffers.usedBytes());
        loans.returned(other.loan());
        endTurn();
        assertEquals(0, buffers.usedBytes());
    }

    @Test
    void aFrameInTheReceiveSlabIsCopied() {
        UnsafeBuffer slab = new UnsafeBuffer(new byte[] {1, 2, 3, 4});
        FrameLoans.Lent lent = loans.lend(client, new BufferSlice(slab, 1, 2));
        assertNotSame(slab, lent.bytes().buffer());
        slab.setMemory(0, 4, (byte) 9);
        assertEquals(BufferSlice.of(new byte[] {2, 3}), lent.bytes());
    }

    @Test
    void lentBytesAreChargedToTheirClient() {
        long before = fixture.budget.usedBytes();
        Loan loan = loans.lend(client, new BufferSlice(new UnsafeBuffer(new byte[SIZE]), 0, SIZE)).loan();
        assertEquals(before + SIZE, fixture.budget.usedBytes());
        loans.returned(loan);
        assertEquals(before, fixture.budget.usedBytes());
    }
}
