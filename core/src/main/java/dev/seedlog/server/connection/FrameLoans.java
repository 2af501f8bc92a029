package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.frame.FrameBuffers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/**
 * Lends received frames to other shards. A frame with its own buffer is lent without a copy. A small frame in the
 * shared receive buffer is copied, because the buffer is needed for the next reads.
 *
 * <p>Lent bytes are charged to the client that sent them.
 */
public final class FrameLoans {

    private final FrameBuffers buffers;
    private final List<Loan> ofTurn = new ArrayList<>();
    private int open;

    /** Starts without loans. */
    FrameLoans(FrameBuffers buffers) {
        this.buffers = buffers;
    }

    /**
     * Lent bytes.
     *
     * @param bytes their position
     * @param loan returned by the borrower when it is finished
     */
    public record Lent(BufferSlice bytes, Loan loan) {
    }

    /** Lends bytes of a frame that was received in this turn. */
    public Lent lend(RequestOrigin client, BufferSlice bytes) {
        for (int i = 0; i < ofTurn.size(); i++) {
            if (ofTurn.get(i).buffer() == bytes.buffer()) {
                ofTurn.get(i).lendAgain();
                return new Lent(bytes, ofTurn.get(i));
            }
        }
        MutableDirectBuffer own = buffers.keepReleased(bytes.buffer());
        if (own != null) {
            Loan loan = begin(client, own);
            ofTurn.add(loan);
            return new Lent(bytes, loan);
        }
        MutableDirectBuffer copy = buffers.take(bytes.lengthBytes());
        copy.putBytes(0, bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        return new Lent(new BufferSlice(copy, 0, bytes.lengthBytes()), begin(client, copy));
    }

    private Loan begin(RequestOrigin client, MutableDirectBuffer buffer) {
        open++;
        client.charge(buffer.capacity());
        return new Loan(client, buffer);
    }

    /** A borrower has returned a loan. */
    public void returned(Loan loan) {
        if (loan.returnedByOne()) {
            open--;
            loan.client().charge(-loan.buffer().capacity());
            buffers.release(loan.buffer());
        }
    }

    /** Whether all loans were returned. */
    boolean isEmpty() {
        return open == 0;
    }

    /** Ends the turn. Its frames cannot be lent afterwards. */
    void endTurn() {
        ofTurn.clear();
    }
}
