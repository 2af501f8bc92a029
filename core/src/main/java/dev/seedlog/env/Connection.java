package dev.seedlog.env;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** One end of a TCP connection. Once either side has closed the connection, all calls are ignored. */
public interface Connection {

    /** The number of the connection, unique on this shard. */
    long id();

    /** The address of the peer, if known. */
    HostPort remote();

    /** The local address, which identifies the listener. */
    HostPort local();

    /**
     * The distinguished name of the certificate with which the peer authenticated itself (RFC 2253); null without one.
     * It is known from the first {@link ConnectionHandler#onBytes} or {@link ConnectionHandler#onConnected()} on.
     */
    default @Nullable String peerName() {
        return null;
    }

    /** The TLS session, which core only passes on to plugins; null without TLS. Known as soon as {@link #peerName}. */
    default @Nullable Object tlsSession() {
        return null;
    }

    /**
     * Queues a message, which is sent at the end of the event loop iteration.
     *
     * <p>If it is accepted, its bytes were copied and its file regions belong to the connection, which releases each
     * after it was sent or the connection was closed. If the file of a region is truncated before that, the connection
     * is closed.
     *
     * @return false if the queue is full because the peer does not read. Nothing is queued then, and
     *     {@link ConnectionHandler#onWritable()} is called when the queue has capacity again. A closed connection
     *     returns true and drops the message.
     */
    boolean trySend(Outbound message);

    /** The queued bytes that were not passed to the operating system yet. */
    long queuedBytes();

    /**
     * The memory of this process that the connection keeps: the buffers of queued messages, and the state of TLS. It
     * can grow at the end of an event loop iteration, if the socket does not take all that is queued.
     */
    default long memoryBytes() {
        return queuedBytes();
    }

    /**
     * Stops reading after this event loop iteration, which puts backpressure on the peer, until {@link #resumeReads()}.
     */
    void pauseReads();

    /** Continues reading after {@link #pauseReads()}. */
    void resumeReads();

    /**
     * Asks for at most about so many bytes in one {@link ConnectionHandler#onBytes}, except for those of {@link
     * #receiveInto}. The rest stays with the operating system, where it takes no memory of this process.
     */
    default void limitReads(int maxBytes) {
        // Larger pieces are only less frugal.
    }

    /**
     * Sets whether the kernel's send buffer is kept small, unless the operator has configured its size. The buffer is
     * limited only after substantial traffic, and then stays limited. A connection that is exempted during its first
     * few requests is therefore unaffected.
     */
    default void limitSendBuffer(boolean isLimited) {
        // Only real sockets have kernel buffers.
    }

    /**
     * Receives the next {@code length} bytes directly into {@code target}, to avoid a copy of a large frame. {@link
     * ConnectionHandler#onBytes} is called with that buffer. Later bytes arrive as usual.
     */
    void receiveInto(MutableDirectBuffer target, int offset, int length);

    /** Stops reading, sends the queued messages, then closes. The handler is not called again. */
    void closeAfterSends(CloseReason why);

    /** Closes immediately and drops queued messages. The handler is not called again. */
    void close(CloseReason why);
}
