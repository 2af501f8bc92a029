package dev.seedlog.real.network;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Timer;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection. The socket is normally read at most once per event loop iteration, and written once when the
 * iteration ends. Events that occur outside the event loop's network phase, such as a failed write, are reported in the
 * next network phase.
 */
class RealConnection implements Connection, SelectableConnection {

    /** How long a closed connection may wait for a peer that does not read. */
    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ShardSockets sockets;
    private final NetworkBuffers buffers;
    private final long id;
    private final HostPort remote;
    private final SendQueue sends;
    private final SendBufferLimit bufferLimit;
    private HostPort local = SocketAddresses.UNKNOWN;
    private @Nullable ConnectionHandler handler;
    private ConnectionState state = ConnectionState.NEW;
    @LateInit
    private CloseReason failure;

    @LateInit
    private SocketChannel channel;
    @LateInit
    private SocketOutput output;
    private @Nullable SelectionKey key;
    private int interest;
    /** Null unless the connection is being opened. */
    private @Nullable ConnectAttempts attempts;

    /** No more callbacks. */
    private boolean silent;
    private boolean readsPaused;
    /** The peer sends nothing more, so the socket would always be readable. */
    private boolean hasInputEnded;
    private int maxReadBytes = Integer.MAX_VALUE;
    private boolean starved;
    private long lastReadTurn;
    private boolean flushQueued;
    /** The socket's send buffer is full. */
    private boolean blocked;
    private boolean sendRejected;
    private boolean connectedNotice;
    private boolean writableNotice;
    private boolean noticeQueued;
    private @Nullable Timer closeTimer;

    private @Nullable MutableDirectBuffer target;
    private int targetOffset;
    private int targetLeft;

    /** A connection to open at the end of the turn. */
    RealConnection(ShardSockets sockets, long id, HostPort to, ConnectAttempts attempts, ConnectionHandler handler) {
        this.sockets = sockets;
        this.buffers = sockets.buffers();
        this.id = id;
        this.remote = to;
        this.attempts = attempts;
        this.handler = handler;
        this.sends = new SendQueue(buffers.arena());
        this.bufferLimit = new SendBufferLimit(sockets.settings());
        this.flushQueued = true;
    }

    /** An accepted connection. */
    RealConnection(ShardSockets sockets, long id, SocketChannel accepted) throws IOException {
        this.sockets = sockets;
        this.buffers = sockets.buffers();
        this.id = id;
        this.channel = accepted;
        this.remote = SocketAddresses.of(accepted.getRemoteAddress());
        this.local = SocketAddresses.of(accepted.getLocalAddress());
        this.sends = new SendQueue(buffers.arena());
        this.bufferLimit = new SendBufferLimit(sockets.settings());
        this.key = sockets.register(accepted, 0, this);
        become(ConnectionState.OPEN);
    }

    /** Sets the handler of an accepted connection; null closes it. */
    void serveBy(@Nullable ConnectionHandler newHandler) {
        handler = newHandler;
        output = outputTo(channel);
        if (newHandler == null) {
            close(CloseReason.DONE);
        }
        updateInterest();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public HostPort remote() {
        return remote;
    }

    @Override
    public HostPort local() {
        return local;
    }

    @Override
    public long queuedBytes() {
        return sends.queuedBytes();
    }

    @Override
    public long memoryBytes() {
        return sends.memoryBytes();
    }

    @Override
    public boolean trySend(Outbound message) {
        if (silent || state == ConnectionState.FAILED) {
            message.releaseRegions();
            return true;
        }
        if (sends.queuedBytes() > 0 && sends.queuedBytes() + message.sizeBytes() > sockets.sendLimitBytes()) {
            sendRejected = true;
            return false;
        }
        bufferLimit.onQueued(message.sizeBytes());
        sends.append(message);
        flushLater();
        return true;
    }

    @Override
    public void pauseReads() {
        readsPaused = true;
        updateInterest();
    }

    @Override
    public void resumeReads() {
        readsPaused = false;
        updateInterest();
    }

    @Override
    public void limitReads(int maxBytes) {
        maxReadBytes = maxBytes;
    }

    @Override
    public void limitSendBuffer(boolean isLimited) {
        bufferLimit.setEnabled(isLimited);
    }

    @Override
    public void receiveInto(MutableDirectBuffer newTarget, int offset, int length) {
        newTarget.boundsCheck(offset, length);
        target = newTarget;
        targetOffset = offset;
        targetLeft = length;
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        if (silent) {
            return;
        }
        if (state == ConnectionState.FAILED) {
            close(why);
            return;
        }
        silent = true;
        sockets.closingBegins(this, why);
        armCloseTimer(DRAIN_NANOS);
        if (state == ConnectionState.OPEN) {
            become(ConnectionState.DRAINING);
            updateInterest();
            flushLater();
        }
    }

    @Override
    public void close(CloseReason why) {
        if (state != ConnectionState.CLOSED) {
            boolean wasClosing = silent;
            silent = true;
            become(ConnectionState.CLOSED);
            letGo();
            if (wasClosing) {
                sockets.closingEnds(this);
            }
        }
    }

    @Override
    public void abandon() {
        close(CloseReason.SHUTDOWN);
    }

    // ---- the network phase

    @Override
    public void onReady(int readyOps) {
        if (state == ConnectionState.CONNECTING) {
            finishConnect();
            return;
        }
        if ((readyOps & SelectionKey.OP_WRITE) != 0) {
            blocked = false;
            flushLater();
        }
        if ((readyOps & SelectionKey.OP_READ) != 0) {
            read();
        }
    }

    @Override
    public void readStarved() {
        starved = false;
        read();
    }

    /** Reads once per turn. */
    private void read() {
        if (state == ConnectionState.LINGERING) {
            discard();
        } else if (wantsInput() && lastReadTurn != sockets.turn()) {
            if (slabIsFull()) {
                if (!starved) {
                    starved = true;
                    sockets.readNextTurn(this);
                }
                return;
            }
            lastReadTurn = sockets.turn();
            receive();
        }
    }

    /** Reads a second time in this turn, because there is input that the socket does not report. */
    final void readAgain() {
        lastReadTurn = 0;
        read();
    }

    /** Whether input can wait for the next turn, when the receive buffer has more free space. */
    boolean slabIsFull() {
        return targetLeft == 0 && buffers.slab().full();
    }

    /** Reads from the socket, and passes the bytes to the handler. */
    void receive() {
        int read;
        boolean toTarget = targetLeft > 0;
        int from = toTarget ? targetOffset : buffers.slab().used();
        try {
            read = toTarget ? channel.read(buffers.views().once(requireNonNull(target), from, targetLeft))
                    : buffers.slab().read(channel, maxReadBytes);
        } catch (IOException e) {
            fail(NetworkErrors.ofTransfer(e));
            return;
        }
        if (read < 0) {
            endInput();
        } else if (read > 0 && toTarget) {
            deliverTarget(read);
        } else if (read > 0) {
            requireHandler().onBytes(buffers.slab().buffer(), from, read);
        }
    }

    /** Closes the connection at the end of its input, unless the handler has more to send. */
    final void endInput() {
        hasInputEnded = true;
        if (requireHandler().onInputEnded()) {
            updateInterest();
        } else {
            fail(CloseReason.PEER_CLOSED);
        }
    }

    /** Passes bytes that were put into the handler's own buffer. */
    final void deliverTarget(int read) {
        MutableDirectBuffer received = target;
        int from = targetOffset;
        targetOffset += read;
        targetLeft -= read;
        if (targetLeft == 0) {
            target = null;
        }
        requireHandler().onBytes(requireNonNull(received), from, read);
    }

    private void discard() {
        try {
            if (channel.read(buffers.discarded()) < 0) {
                close(CloseReason.DONE);
            }
        } catch (IOException e) {
            close(CloseReason.DONE);
        }
    }

    private void finishConnect() {
        try {
            if (channel.finishConnect()) {
                established();
            }
        } catch (IOException e) {
            connectFailed(e);
        }
    }

    private void established() {
        try {
            local = SocketAddresses.of(channel.getLocalAddress());
            if (channel.getLocalAddress().equals(channel.getRemoteAddress())) {
                // Connecting to a free local port may result in a connection to itself.
                fail(CloseReason.REFUSED);
                return;
            }
        } catch (IOException e) {
            connectFailed(e);
            return;
        }
        become(silent ? ConnectionState.DRAINING : ConnectionState.OPEN);
        attempts = null;
        output = outputTo(channel);
        onEstablished();
        updateInterest();
        flushLater();
    }

    /** Called when an outgoing connection is established. */
    void onEstablished() {
        if (!silent) {
            requireHandler().onConnected();
        }
    }

    @Override
    public void deliverNotices() {
        noticeQueued = false;
        if (state == ConnectionState.FAILED) {
            notifyClosed();
            return;
        }
        if (connectedNotice) {
            connectedNotice = false;
            if (state == ConnectionState.CONNECTING) {
                established();
            }
        }
        if (writableNotice) {
            writableNotice = false;
            if (!silent) {
                requireHandler().onWritable();
            }
        }
    }

    // ---- the end of the turn

    @Override
    public void flush() {
        flushQueued = false;
        if (state == ConnectionState.NEW) {
            beginConnect();
        } else if (state == ConnectionState.OPEN || state == ConnectionState.DRAINING) {
            if (!blocked) {
                send();
            }
            if (state == ConnectionState.DRAINING && sends.isEmpty() && !blocked) {
                linger();
            }
        }
    }

    private void send() {
        long before = sends.queuedBytes();
        try {
            bufferLimit.beforeWrite(channel);
            blocked = !flush(sends, output);
        } catch (IOException e) {
            fail(NetworkErrors.ofTransfer(e));
            return;
        } catch (RegionFailure e) {
            fail(e.reason());
            return;
        }
        if (sendRejected && sends.queuedBytes() <= sockets.sendLimitBytes() / 2) {
            sendRejected = false;
            writableNotice = true;
            noticeLater();
        }
        if (state == ConnectionState.DRAINING && sends.queuedBytes() < before) {
            armCloseTimer(DRAIN_NANOS);
        }
        updateInterest();
    }

    private void linger() {
        try {
            if (!endOutput()) {
                blocked = true;
                updateInterest();
                return;
            }
            channel.shutdownOutput();
        } catch (IOException e) {
            close(CloseReason.DONE);
            return;
        }
        become(ConnectionState.LINGERING);
        armCloseTimer(LINGER_NANOS);
        updateInterest();
    }

    private void beginConnect() {
        become(ConnectionState.RESOLVING);
        requireNonNull(attempts).resolve(() -> {
            if (state == ConnectionState.RESOLVING) {
                connectNext();
            }
        });
    }

    private void connectNext() {
        SocketChannel next = requireNonNull(attempts).next();
        key = null;
        if (next == null) {
            fail(attempts.failure());
            return;
        }
        become(ConnectionState.CONNECTING);
        channel = next;
        interest = channel.isConnected() ? 0 : SelectionKey.OP_CONNECT;
        try {
            key = sockets.register(channel, interest, this);
        } catch (IOException | RuntimeException e) {
            connectFailed(e);
            return;
        }
        if (channel.isConnected()) {
            connectedNotice = true;
            noticeLater();
        }
    }

    private void connectFailed(Exception cause) {
        requireNonNull(attempts).onFailed(channel, cause);
        connectNext();
    }

    // ---- what TLS does differently

    /** The way to a new socket. */
    SocketOutput outputTo(SocketChannel socket) {
        return new PlainOutput(socket);
    }

    /** Whether bytes are read from the socket. */
    boolean wantsInput() {
        return state == ConnectionState.OPEN && !readsPaused && !hasInputEnded;
    }

    /**
     * Sends as much as possible.
     *
     * @return false if something is left because the socket is full
     */
    boolean flush(SendQueue queue, SocketOutput to) throws IOException, RegionFailure {
        return queue.flush(to);
    }

    /**
     * Ends the output, after everything was sent.
     *
     * @return false if the socket is full; then this is called again
     */
    boolean endOutput() throws IOException {
        return true;
    }

    // ---- common

    final ConnectionState state() {
        return state;
    }

    final SendBufferLimit bufferLimit() {
        return bufferLimit;
    }

    final ConnectionHandler handler() {
        return requireHandler();
    }

    /** Whether there are no more callbacks. */
    final boolean isSilent() {
        return silent;
    }

    /** The buffer for the next bytes. */
    final @Nullable MutableDirectBuffer target() {
        return target;
    }

    final int targetOffset() {
        return targetOffset;
    }

    final int targetLeft() {
        return targetLeft;
    }

    void fail(CloseReason why) {
        if (silent) {
            close(why);
            return;
        }
        become(ConnectionState.FAILED);
        failure = why;
        letGo();
        if (sockets.inInput()) {
            notifyClosed();
        } else {
            noticeLater();
        }
    }

    private void notifyClosed() {
        become(ConnectionState.CLOSED);
        silent = true;
        requireHandler().onClosed(failure);
    }

    final void dropSends() {
        sends.clear();
    }

    void letGo() {
        sends.clear();
        target = null;
        targetLeft = 0;
        if (closeTimer != null) {
            closeTimer.stop();
        }
        CloseHelper.quietClose(channel);
    }

    void armCloseTimer(long nanos) {
        if (closeTimer == null) {
            closeTimer = sockets.timers().create("close connection " + id, () -> close(CloseReason.DONE));
        }
        closeTimer.startIn(nanos);
    }

    void flushLater() {
        if (!flushQueued) {
            flushQueued = true;
            sockets.flushLater(this);
        }
    }

    void noticeLater() {
        if (!noticeQueued) {
            noticeQueued = true;
            sockets.noticeLater(this);
        }
    }

    void updateInterest() {
        if (key == null || state == ConnectionState.CONNECTING) {
            return;
        }
        int wanted = switch (state) {
            case OPEN, DRAINING -> (wantsInput() ? SelectionKey.OP_READ : 0) | (blocked ? SelectionKey.OP_WRITE : 0);
            case LINGERING -> SelectionKey.OP_READ;
            default -> interest;
        };
        if (wanted != interest) {
            interest = wanted;
            key.interestOps(wanted);
        }
    }

    private void become(ConnectionState next) {
        Invariant.check(state.mayBecome(next), "real-connection-state",
                "a connection's state changed from number %d to %d", state.ordinal(), next.ordinal());
        state = next;
    }

    /** The handler. A connection without one is silent. */
    private ConnectionHandler requireHandler() {
        return requireNonNull(handler);
    }
}
