package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.frame.FrameBuffers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/**
 * Keeps received request frames alive while other shards process them. A frame that has a dedicated buffer is passed on
 * without copying. A small frame in the shared receive buffer is copied, because that buffer is needed for the next
 * read.
 *
 * <p>The retained bytes count against the memory account of the client that sent them.
 */
public final class FrameLoans {

    private final FrameBuffers buffers;
    private final List<Loan> ofTurn = new ArrayList<>();
    private int open;

    /** Starts with no retained frames. */
    FrameLoans(FrameBuffers buffers) {
        this.buffers = buffers;
    }

    /**
     * Request bytes that are retained for use by another shard.
     *
     * @param bytes the retained bytes
     * @param loan the buffer reference, which the other shard releases when it has finished
     */
    public record Lent(BufferSlice bytes, Loan loan) {
    }

    /** Retains part of a frame for another shard. The frame must have arrived in this event loop iteration. */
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

    /** Called when another shard releases its reference to a buffer. */
    public void returned(Loan loan) {
        if (loan.returnedByOne()) {
            open--;
            loan.client().charge(-loan.buffer().capacity());
            buffers.release(loan.buffer());
        }
    }

    /** Whether all retained buffers have been released. */
    boolean isEmpty() {
        return open == 0;
    }

    /** Ends the event loop iteration. Frames received in this iteration can no longer be retained. */
    void endTurn() {
        ofTurn.clear();
    }
}
