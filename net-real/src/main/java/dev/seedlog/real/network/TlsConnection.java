package dev.seedlog.real.network;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Timer;
import dev.seedlog.real.tls.TlsContext;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection secured with TLS. The handler sends and receives plaintext. Outgoing messages are queued until the
 * handshake completes.
 */
final class TlsConnection extends RealConnection {

    private static final long ALERT_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The estimated memory of an engine with its handshake, and of an incomplete record. */
    private static final int SESSION_BYTES = 64 * 1024;

    private final ShardSockets sockets;
    private final ReceiveSlab slab;
    private final TlsContext context;
    private final boolean accepted;
    private @Nullable TlsSession tls;
    private @Nullable Timer handshakeLimit;
    private boolean unreadInput;
    private int maxReadBytes = Integer.MAX_VALUE;

    /** A connection to open at the end of the turn. */
    TlsConnection(ShardSockets sockets, long id, HostPort to, ConnectAttempts attempts, TlsContext context,
            ConnectionHandler handler) {
        super(sockets, id, to, attempts, handler);
        this.sockets = sockets;
        this.slab = sockets.buffers().slab();
        this.context = context;
        this.accepted = false;
    }

    /** An accepted connection. */
    TlsConnection(ShardSockets sockets, long id, SocketChannel socket, TlsContext context) throws IOException {
        super(sockets, id, socket);
        this.sockets = sockets;
        this.slab = sockets.buffers().slab();
        this.context = context;
        this.accepted = true;
    }

    @Override
    public @Nullable Object tlsSession() {
        return tls == null ? null : tls.session();
    }

    @Override
    public @Nullable String peerName() {
        return tls == null ? null : tls.peerName();
    }

    @Override
    public long queuedBytes() {
        return super.queuedBytes() + (tls == null ? 0 : tls.unsentBytes());
    }

    @Override
    public long memoryBytes() {
        return super.memoryBytes() + SESSION_BYTES + (tls == null ? 0 : tls.bufferedBytes());
    }

    @Override
    public void limitReads(int maxBytes) {
        maxReadBytes = maxBytes;
    }

    @Override
    public void resumeReads() {
        super.resumeReads();
        if (tls != null && (tls.hasInput() || tls.isEnded())) {
            unreadInput = true;
            noticeLater();
        }
    }

    @Override
    public void deliverNotices() {
        super.deliverNotices();
        if (unreadInput) {
            unreadInput = false;
            readAgain();
        }
    }

    @Override
    SocketOutput outputTo(SocketChannel socket) {
        tls = new TlsSession(sockets, context, socket, bufferLimit(), this::readAgain);
        return tls;
    }

    @Override
    void onEstablished() {
        try {
            requireTls().connect(remote());
            handshakeAdvanced();
        } catch (SSLException e) {
            reject(e);
        }
    }

    private boolean isHandshaking() {
        return tls != null && !tls.isOpen();
    }

    /** A handshake continues while the handler has paused reads, or has closed the connection after its messages. */
    @Override
    boolean wantsInput() {
        if (isHandshaking()) {
            return (state() == ConnectionState.OPEN || state() == ConnectionState.DRAINING) && !requireTls().isWorking()
                    && !requireTls().isEnded() && mayHandshake();
        }
        return super.wantsInput();
    }

    /**
     * Whether the handshake has started or may start. On an accepted connection, the handshake is deferred while the
     * handler has paused reads and sends nothing, so that connection rate limits also limit handshakes (KIP-612).
     */
    private boolean mayHandshake() {
        return requireTls().isStarted() || super.wantsInput() || queuedBytes() > 0;
    }

    @Override
    boolean slabIsFull() {
        return slab.headroomBytes() < 2 * TlsBuffers.RECORD_BYTES;
    }

    @Override
    void receive() {
        int slabFrom = slab.used();
        boolean handshaking = isHandshaking();
        int inTarget;
        try {
            inTarget = requireTls().receive(target(), targetOffset(), targetLeft(), super.wantsInput(), maxReadBytes);
        } catch (SSLException e) {
            reject(e);
            return;
        } catch (IOException e) {
            fail(NetworkErrors.ofTransfer(e));
            return;
        }
        if (handshaking) {
            handshakeAdvanced();
        }
        if (inTarget > 0 && !isSilent()) {
            deliverTarget(inTarget);
        }
        deliver(slabFrom, slab.used() - slabFrom);
        if (requireTls().isEnded() && isHandshaking()) {
            if (!accepted) {
                sockets.logTlsFailure(remote() + " closed the connection during the TLS handshake");
            }
            fail(CloseReason.PEER_CLOSED);
        } else if (requireTls().isEnded() && super.wantsInput()) {
            // A handler that has paused reads first handles what it has received.
            endInput();
        }
        flushLater();
        updateInterest();
    }

    /** Passes bytes from the receive buffer. The handler may have asked for them in its own buffer meanwhile. */
    private void deliver(int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0 && targetLeft() > 0 && !isSilent()) {
            int moved = Math.min(left, targetLeft());
            requireNonNull(target()).putBytes(targetOffset(), slab.buffer(), from, moved);
            deliverTarget(moved);
            from += moved;
            left -= moved;
        }
        if (left > 0 && !isSilent()) {
            handler().onBytes(slab.buffer(), from, left);
        }
    }

    private void handshakeAdvanced() {
        if (requireTls().isOpen()) {
            requireNonNull(handshakeLimit).stop();
            if (!accepted && !isSilent()) {
                handler().onConnected();
            }
        } else if (handshakeLimit == null && requireTls().isStarted()) {
            handshakeLimit = sockets.timers().create("TLS handshake " + id(), this::handshakeTimedOut);
            handshakeLimit.startIn(sockets.settings().handshakeNanos());
        }
    }

    private void handshakeTimedOut() {
        sockets.logTlsFailure("The TLS handshake with " + remote().host() + " timed out");
        fail(CloseReason.TLS_FAILED);
    }

    /** Closes the connection after an alert that tells the peer why. */
    private void reject(SSLException why) {
        String reason = TlsErrors.explain(why);
        sockets.logTlsFailure("The TLS connection " + (accepted ? "of client " + remote().host() : "to " + remote())
                + " failed: " + reason);
        if (isSilent()) {
            close(CloseReason.TLS_FAILED);
            return;
        }
        handler().onRejected(reason);
        requireTls().reject();
        dropSends();
        closeAfterSends(CloseReason.TLS_FAILED);
        armCloseTimer(ALERT_NANOS);
        handler().onClosed(CloseReason.TLS_FAILED);
    }

    @Override
    boolean flush(SendQueue queue, SocketOutput to) throws IOException, RegionFailure {
        return isHandshaking() ? to.flush() : super.flush(queue, to);
    }

    @Override
    boolean endOutput() throws IOException {
        return requireTls().closeOutput();
    }

    @Override
    void letGo() {
        super.letGo();
        if (handshakeLimit != null) {
            handshakeLimit.stop();
        }
        if (tls != null) {
            tls.close();
        }
    }

    /** The session, once the socket is connected. */
    private TlsSession requireTls() {
        return requireNonNull(tls);
    }
}
