package dev.seedlog.sim.driver;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The I/O side of a {@link WireClient}. Runs on the {@link ClientLoop}, where it sends queued bytes and collects
 * response frames. All methods are synchronized because, with a real cluster, the event loop and the test run on
 * different threads.
 */
final class WireConnection implements ConnectionHandler {

    private final Queue<byte[]> unsent = new ArrayDeque<>();
    private final Queue<byte[]> frames = new ArrayDeque<>();
    private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
    /** The part that the next bytes fill: the size, or the content of a frame. */
    private ByteBuffer incoming = size;

    private boolean isConnected;
    private boolean isClosed;
    @LateInit
    private Connection connection;

    synchronized void opened(Connection opened) {
        connection = opened;
    }

    synchronized Connection connection() {
        return connection;
    }

    /** Queues bytes for the next {@link #onWritable()}. */
    synchronized void add(byte[] bytes) {
        unsent.add(bytes);
    }

    synchronized boolean hasUnsent() {
        return !unsent.isEmpty() && !isClosed;
    }

    synchronized boolean hasFrame() {
        return !frames.isEmpty();
    }

    synchronized byte[] removeFrame() {
        return frames.remove();
    }

    synchronized boolean isConnecting() {
        return !isConnected && !isClosed;
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void close() {
        connection.close(CloseReason.DONE);
        isClosed = true;
    }

    @Override
    public synchronized void onConnected() {
        isConnected = true;
    }

    @Override
    public synchronized void onWritable() {
        while (!unsent.isEmpty()) {
            byte[] next = unsent.element();
            if (!connection.trySend(new Outbound().add(new UnsafeBuffer(next), 0, next.length))) {
                return;
            }
            unsent.remove();
        }
    }

    @Override
    public synchronized void onBytes(DirectBuffer buffer, int offset, int length) {
        for (int done = 0; done < length;) {
            int partBytes = Math.min(length - done, incoming.remaining());
            buffer.getBytes(offset + done, incoming, partBytes);
            done += partBytes;
            if (incoming == size && !size.hasRemaining()) {
                incoming = ByteBuffer.allocate(size.getInt(0));
            }
            if (!incoming.hasRemaining()) {
                frames.add(incoming.array());
                incoming = size.clear();
            }
        }
    }

    @Override
    public synchronized void onClosed(CloseReason why) {
        isClosed = true;
    }
}
