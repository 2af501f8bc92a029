package dev.seedlog.real.network;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.DiskException;
import dev.seedlog.real.disk.RealFileRegion;
import dev.seedlog.real.tls.TlsContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The TLS state of one connection. Encryption and decryption run on the shard's thread, while slow handshake steps run
 * on helper threads.
 *
 * <p>For an accepted connection, the {@code SSLEngine} is created only when the first byte arrives. A client that sends
 * nothing therefore costs no more than a plaintext client.
 */
final class TlsSession implements SocketOutput {

    private static final ByteBuffer[] NOTHING = {ByteBuffer.allocate(0)};
    /** This version has no renegotiation. */
    private static final String LATEST = "TLSv1.3";
    /** The limit for a file region in one turn, so that other connections get their share. */
    private static final int TRANSFER_BYTES = 1024 * 1024;
    /** The limit for unsent bytes. Messages of the handler never reach it, because they wait in its own queue. */
    private static final int MAX_UNSENT_BYTES = 256 * 1024;

    private final ShardSockets sockets;
    private final ReceiveSlab slab;
    private final TlsBuffers buffers;
    private final TlsContext context;
    private final SocketChannel channel;
    private final SendBufferLimit bufferLimit;
    private final Runnable onTasksDone;
    private final SocketOutput socket;
    /** Encrypted bytes that the socket did not take yet. */
    private final SendQueue unsent;
    private @Nullable SSLEngine engine;
    /** Input that was not decrypted yet: an incomplete record. */
    private @Nullable ByteBuffer kept;
    private boolean open;
    private boolean working;
    private boolean ended;
    /** The connection is closed, so that its waiting steps on other threads are pointless. */
    private volatile boolean closed;

    /**
     * A session that waits for the peer's handshake.
     *
     * @param onTasksDone runs on the shard when {@link #receive} can continue the handshake
     */
    TlsSession(ShardSockets sockets, TlsContext context, SocketChannel channel, SendBufferLimit bufferLimit,
            Runnable onTasksDone) {
        this.sockets = sockets;
        this.slab = sockets.buffers().slab();
        this.buffers = sockets.buffers().tls();
        this.context = context;
        this.channel = channel;
        this.bufferLimit = bufferLimit;
        this.onTasksDone = onTasksDone;
        this.socket = new PlainOutput(channel);
        this.unsent = new SendQueue(buffers.unsent());
    }

    /** Starts the handshake as the client of {@code peer}. */
    void connect(HostPort peer) throws SSLException {
        engine = context.clientEngine(peer);
        engine.beginHandshake();
        advance();
    }

    /** Whether the handshake is complete. */
    boolean isOpen() {
        return open;
    }

    /** Whether the handshake has started. */
    boolean isStarted() {
        return engine != null;
    }

    /** Whether the handshake waits for another thread. No input is needed meanwhile. */
    boolean isWorking() {
        return working;
    }

    /** Whether the peer sends nothing more. */
    boolean isEnded() {
        return ended;
    }

    /** Whether there is input that the socket does not report. */
    boolean hasInput() {
        return kept != null;
    }

    /** The encrypted bytes that the socket did not take. */
    long unsentBytes() {
        return unsent.queuedBytes();
    }

    /** The memory of encrypted bytes that the socket did not take. */
    long bufferedBytes() {
        return unsent.memoryBytes();
    }

    /** The negotiated session; null during the handshake. */
    @Nullable SSLSession session() {
        return open ? requireEngine().getSession() : null;
    }

    /** The distinguished name of the peer's certificate. */
    @Nullable String peerName() {
        try {
            return open ? requireEngine().getSession().getPeerPrincipal().getName() : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    /**
     * Reads from the socket and decrypts: first into {@code target}, the rest into the shard's receive buffer.
     *
     * @param target the preferred destination
     * @param wanted whether decrypted bytes are accepted; otherwise only the handshake continues
     * @param maxBytes the limit for the rest; a complete record is read regardless
     * @return the number of bytes in {@code target}
     * @throws SSLException if the peer violates the protocol or is not trusted
     * @throws IOException if the connection failed
     */
    int receive(@Nullable MutableDirectBuffer target, int offset, int lengthBytes, boolean wanted, int maxBytes)
            throws IOException {
        if (working) {
            return 0;
        }
        ByteBuffer in = buffers.received();
        long allowed = Math.max(TlsBuffers.RECORD_BYTES, (long) lengthBytes + maxBytes);
        in.limit(open ? (int) Math.min(allowed, Math.min(in.capacity(), slab.headroomBytes()))
                : TlsBuffers.RECORD_BYTES);
        if (kept != null) {
            in.put(kept.flip());
            buffers.free(kept);
            kept = null;
        }
        boolean isAtEnd = !buffers.read(channel);
        in.flip();
        if (engine == null && in.hasRemaining()) {
            engine = context.serverEngine();
            engine.beginHandshake();
        }
        int decrypted;
        try {
            decrypted = engine == null ? 0 : decrypt(in, target, offset, lengthBytes, wanted);
        } finally {
            // The shard's array must not keep the frame of a connection that is closed later.
            buffers.decrypted()[0] = null;
        }
        // Requests may follow an unfinished handshake step. The socket reports its end again after them.
        ended |= isAtEnd && !working && (wanted || !open);
        if (in.hasRemaining() && !ended) {
            kept = buffers.record().put(in);
        }
        return decrypted;
    }

    private int decrypt(ByteBuffer in, @Nullable MutableDirectBuffer target, int offset, int lengthBytes,
            boolean wanted)
            throws SSLException {
        ByteBuffer[] plain = buffers.decrypted();
        ByteBuffer first = lengthBytes == 0 ? NOTHING[0]
                : sockets.buffers().views().once(requireNonNull(target), offset, lengthBytes);
        int from = first.position();
        plain[0] = first;
        plain[1] = slab.headroom();
        advance();
        while (in.hasRemaining() && !working && (wanted || !open)) {
            SSLEngineResult result = unwrap(in, plain);
            if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                ended = true;
                break;
            } else if (result.getStatus() != SSLEngineResult.Status.OK) {
                rejectLongRecord(in);
                break;
            }
            rejectRenegotiation(result);
            advance();
            if (unsent.queuedBytes() > MAX_UNSENT_BYTES) {
                throw new SSLException("the peer repeatedly requested key updates without reading the responses");
            }
        }
        slab.filled();
        return first.position() - from;
    }

    /** Before the handshake the engine waits for longer records than allowed, which would never fit into the buffer. */
    private static void rejectLongRecord(ByteBuffer incomplete) throws SSLException {
        if (incomplete.remaining() >= TlsBuffers.RECORD_BYTES) {
            throw new SSLException("a record is too long");
        }
    }

    private SSLEngineResult unwrap(ByteBuffer in, ByteBuffer[] plain) throws SSLException {
        try {
            return requireEngine().unwrap(in, plain);
        } catch (RuntimeException e) {
            // An engine that cannot cope with its input must not end the shard.
            throw new SSLException("invalid input: " + e, e);
        }
    }

    /** Clients could make the server work by renegotiating again and again (CVE-2011-1473). */
    private void rejectRenegotiation(SSLEngineResult result) throws SSLException {
        if (open && isHandshaking(result.getHandshakeStatus())
                && !requireEngine().getSession().getProtocol().equals(LATEST)) {
            throw new SSLException("renegotiation is not allowed");
        }
    }

    private static boolean isHandshaking(HandshakeStatus status) {
        return status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED;
    }

    /** Does what the engine needs before it can take more input. */
    private void advance() throws SSLException {
        while (!working) {
            HandshakeStatus status = requireEngine().getHandshakeStatus();
            if (status == HandshakeStatus.NEED_WRAP) {
                if (!wrapOwn() && requireEngine().getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                    return;
                }
            } else if (status == HandshakeStatus.NEED_TASK) {
                runTasks();
            } else {
                open |= status == HandshakeStatus.NOT_HANDSHAKING && !ended;
                return;
            }
        }
    }

    private void runTasks() {
        if (open) {
            // After the handshake there are only small tasks, such as a change of keys.
            runAll(requireEngine());
            return;
        }
        working = true;
        SSLEngine busy = requireNonNull(engine);
        sockets.services().tls().execute(() -> {
            try {
                // An exception is thrown again by the engine's next call.
                if (!closed) {
                    runAll(busy);
                }
            } finally {
                sockets.inbox().post(() -> {
                    working = false;
                    onTasksDone.run();
                });
            }
        });
    }

    private static void runAll(SSLEngine engine) {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    /**
     * Queues a message of the engine itself: a part of the handshake, an alert, new keys.
     *
     * @return false if it had none
     */
    private boolean wrapOwn() throws SSLException {
        ByteBuffer out = buffers.sent();
        SSLEngineResult result = requireEngine().wrap(NOTHING, 0, 1, out);
        unsent.append(buffers.sentBytes(), 0, out.position());
        bufferLimit.onQueued(out.position());
        return result.bytesProduced() > 0;
    }

    /** Takes no more input, and queues the alert that tells the peer why. */
    void reject() {
        ended = true;
        try {
            wrapLast();
        } catch (SSLException | RuntimeException e) {
            // The peer only sees a closed connection.
        }
    }

    /**
     * Tells the peer that nothing more is sent.
     *
     * @return false if the socket is full; then this is called again
     * @throws IOException if the connection failed
     */
    boolean closeOutput() throws IOException {
        if (engine != null) {
            engine.closeOutbound();
            wrapLast();
        }
        return flush();
    }

    private void wrapLast() throws SSLException {
        while (engine != null && !working && !engine.isOutboundDone() && wrapOwn()) {
            // An alert may follow an unfinished part of the handshake.
        }
    }

    /** Drops everything. */
    void close() {
        closed = true;
        unsent.clear();
        if (kept != null) {
            buffers.free(kept);
            kept = null;
        }
    }

    @Override
    public boolean flush() throws IOException {
        try {
            return unsent.isEmpty() || unsent.flush(socket);
        } catch (RegionFailure e) {
            throw new IllegalStateException("encrypted output has no file regions", e);
        }
    }

    @Override
    public int write(ByteBuffer[] views, int count) throws IOException {
        int taken = 0;
        while (views[count - 1].hasRemaining() && flush()) {
            ByteBuffer out = buffers.sent();
            while (out.remaining() >= TlsBuffers.RECORD_BYTES && views[count - 1].hasRemaining()) {
                SSLEngineResult result = requireEngine().wrap(views, 0, count, out);
                if (result.getStatus() != SSLEngineResult.Status.OK) {
                    throw new SSLException("the session is closed: " + result.getStatus());
                }
                taken += result.bytesConsumed();
            }
            int written = buffers.write(channel);
            if (written < out.position()) {
                unsent.append(buffers.sentBytes(), written, out.position() - written);
            }
        }
        return taken;
    }

    @Override
    public int transfer(RealFileRegion region, int from, int lengthBytes) throws IOException, RegionFailure {
        int sent = 0;
        int max = Math.min(lengthBytes, TRANSFER_BYTES);
        while (sent < max && flush()) {
            ByteBuffer bytes = buffers.region();
            bytes.limit(Math.min(bytes.capacity(), max - sent));
            int wanted = bytes.remaining();
            int read;
            try {
                read = region.read(from + sent, bytes);
            } catch (DiskException e) {
                throw new RegionFailure(CloseReason.DISK_ERROR, e);
            }
            if (read < wanted) {
                throw new RegionFailure(CloseReason.REGION_TRUNCATED, null);
            }
            bytes.flip();
            sent += write(buffers.regionViews(), 1);
        }
        return sent;
    }

    /** The engine, once the handshake has started. */
    private SSLEngine requireEngine() {
        return requireNonNull(engine);
    }
}
