package dev.seedlog.real.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A shard's buffers for TLS encryption and decryption. Encrypted data is kept in heap buffers, because the JDK's
 * ciphers process heap buffers in place but copy direct buffers.
 */
final class TlsBuffers {

    /** The buffer size for one encrypted TLS record. */
    static final int RECORD_BYTES = 17 * 1024;

    private static final int RECEIVED_BYTES = 128 * 1024;
    private static final int SENT_BYTES = 8 * RECORD_BYTES;
    private static final int REGION_BYTES = 64 * 1024;
    private static final int MAX_KEPT = 64;

    private final ByteBuffer received = ByteBuffer.allocate(RECEIVED_BYTES);
    private final ByteBuffer sent = ByteBuffer.allocate(SENT_BYTES);
    private final UnsafeBuffer sentBytes = new UnsafeBuffer(sent.array());
    /** Replaces the JDK's temporary direct buffers, which at this size are allocated and zeroed for every call. */
    private final ByteBuffer staging = ByteBuffer.allocateDirect(Math.max(RECEIVED_BYTES, SENT_BYTES));
    private final ByteBuffer region = ByteBuffer.allocateDirect(REGION_BYTES);
    private final ByteBuffer[] regionViews = {region};
    private final ByteBuffer[] decrypted = new ByteBuffer[2];
    /** Unsent encrypted bytes have an arena of their own, because they are sent while views of the other are in use. */
    private final SendArena unsent;
    private final long maxFreeRecords;
    private final ArrayDeque<ByteBuffer> records = new ArrayDeque<>();

    TlsBuffers(long maxFreeBytes) {
        this.unsent = new SendArena(maxFreeBytes / 2);
        this.maxFreeRecords = Math.min(MAX_KEPT, maxFreeBytes / 2 / RECORD_BYTES);
    }

    /** Encrypted input; empty. */
    ByteBuffer received() {
        return received.clear();
    }

    /** Reads from a socket into {@link #received()}, and returns false at the end of the stream. */
    boolean read(SocketChannel channel) throws IOException {
        int read = channel.read(staging.clear().limit(received.remaining()));
        received.put(staging.flip());
        return read >= 0;
    }

    /** Writes the bytes before the position of {@link #sent()}, and returns how many the socket took. */
    int write(SocketChannel channel) throws IOException {
        return channel.write(staging.clear().put(sent.array(), 0, sent.position()).flip());
    }

    /** Encrypted output; empty. */
    ByteBuffer sent() {
        return sent.clear();
    }

    /** The memory of {@link #sent()}. */
    UnsafeBuffer sentBytes() {
        return sentBytes;
    }

    /** A part of a file region; empty. */
    ByteBuffer region() {
        return region.clear();
    }

    /** An array with {@link #region()}. */
    ByteBuffer[] regionViews() {
        return regionViews;
    }

    /** The destinations of decrypted input. */
    ByteBuffer[] decrypted() {
        return decrypted;
    }

    /** The memory of encrypted bytes that a socket did not take. */
    SendArena unsent() {
        return unsent;
    }

    /** An empty buffer for an incomplete record. */
    ByteBuffer record() {
        ByteBuffer free = records.poll();
        return free != null ? free.clear() : ByteBuffer.allocate(RECORD_BYTES);
    }

    /** Takes a buffer back. */
    void free(ByteBuffer record) {
        if (records.size() < maxFreeRecords) {
            records.push(record);
        }
    }
}
