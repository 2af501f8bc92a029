package dev.seedlog.env;

import org.agrona.DirectBuffer;

/**
 * Receives the events of a connection. The callbacks run on the connection's shard, in the network phase of an event
 * loop iteration.
 */
public interface ConnectionHandler {

    /** An outgoing connection is established. Not called for accepted ones. */
    default void onConnected() {
    }

    /**
     * Bytes arrived. They are valid until the end of this event loop iteration, and the handler may change them: a
     * leader sets offsets in received batches. Bytes received with {@link Connection#receiveInto} are valid as long as
     * the buffer's owner keeps it.
     */
    void onBytes(DirectBuffer buffer, int offset, int length);

    /** The send queue has capacity again after a rejected send. */
    default void onWritable() {
    }

    /**
     * The TLS handshake or SASL authentication failed. {@link #onClosed} follows.
     *
     * @param reason the cause in words
     */
    default void onRejected(String reason) {
    }

    /**
     * The peer sends nothing more. It has closed the connection, or only its sending side; TCP does not tell which.
     * Called at most once, after all bytes were delivered, and never while reads are paused.
     *
     * @return true to keep sending, in which case the handler must close the connection later. Otherwise
     *     {@link #onClosed} follows.
     */
    default boolean onInputEnded() {
        return false;
    }

    /** The peer or the network closed the connection. Called at most once, and not after this side has closed it. */
    void onClosed(CloseReason why);
}
