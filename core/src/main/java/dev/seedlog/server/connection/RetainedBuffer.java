package dev.seedlog.server.connection;

import dev.seedlog.request.RequestOrigin;
import org.agrona.MutableDirectBuffer;

/**
 * A reference-counted receive buffer that other shards are using. Each of those shards may modify its part of the
 * buffer during the event loop iteration in which it receives the buffer, and then releases its reference. Only the
 * shard that owns the buffer changes this object.
 */
public final class RetainedBuffer {

    private final RequestOrigin client;
    private final MutableDirectBuffer buffer;
    private int borrowers = 1;

    RetainedBuffer(RequestOrigin client, MutableDirectBuffer buffer) {
        this.client = client;
        this.buffer = buffer;
    }

    RequestOrigin client() {
        return client;
    }

    MutableDirectBuffer buffer() {
        return buffer;
    }

    public int sizeBytes() {
        return buffer.capacity();
    }

    void retainAgain() {
        borrowers++;
    }

    /**
     * Decrements the reference count.
     *
     * @return true if this was the last reference
     */
    boolean returnedByOne() {
        return --borrowers == 0;
    }
}
