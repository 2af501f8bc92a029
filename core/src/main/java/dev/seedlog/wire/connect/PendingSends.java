package dev.seedlog.wire.connect;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Outbound;
import dev.seedlog.env.Connection;
import org.agrona.concurrent.UnsafeBuffer;

/** Buffers the messages that are sent before a connection is ready. The messages must not contain file regions. */
public final class PendingSends {
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    private final Outbound messages = new Outbound();
    private boolean hasRejected;

    /** Copies a message. Returns false if the buffer is full. */
    public boolean tryAdd(Outbound message) {
        if (sizeBytes() + message.sizeBytes() > MAX_BYTES) {
            hasRejected = true;
            return false;
        }
        for (int i = 0; i < message.parts(); i++) {
            byte[] copy = new byte[message.lengthBytes(i)];
            requireNonNull(message.buffer(i)).getBytes(message.offset(i), copy);
            messages.add(new UnsafeBuffer(copy), 0, copy.length);
        }
        return true;
    }

    /** The size of the buffered messages. */
    public long sizeBytes() {
        return messages.sizeBytes();
    }

    /** Whether a message was rejected, so that the sender is waiting for {@code onWritable}. */
    public boolean hasRejected() {
        return hasRejected;
    }

    /** Sends everything as one message, and empties the buffer. Returns false if the connection rejects it. */
    public boolean trySendTo(Connection connection) {
        boolean isSent = messages.parts() == 0 || connection.trySend(messages);
        clear();
        return isSent;
    }

    /** Discards the buffered messages. */
    public void clear() {
        messages.clear();
    }
}
