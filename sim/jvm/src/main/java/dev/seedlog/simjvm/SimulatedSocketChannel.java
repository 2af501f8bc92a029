package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A non-blocking client socket on a connection of the simulated network. Its options have no effect. */
final class SimulatedSocketChannel extends SocketChannel implements ConnectionHandler {

    private final JavaProcess process;
    private final Socket socket = new SocketView(this);
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private final List<SimulatedSelector.Key> keys = new ArrayList<>();
    private @Nullable Connection connection;
    private @Nullable InetSocketAddress remote;
    private @Nullable CloseReason closeReason;
    private boolean isEstablished;
    private boolean isConnectFinished;
    private boolean isSendQueueFull;

    SimulatedSocketChannel(JavaProcess process) {
        super(process.selectorProvider());
        this.process = process;
    }

    void onRegistered(SimulatedSelector.Key key) {
        keys.add(key);
    }

    int readyOps() {
        boolean isBroken = closeReason != null;
        if (!isConnectFinished) {
            return isEstablished || isBroken ? SelectionKey.OP_CONNECT : 0;
        }
        return (isBroken || !received.isEmpty() ? SelectionKey.OP_READ : 0)
                | (isBroken || !isSendQueueFull ? SelectionKey.OP_WRITE : 0);
    }

    // ---- called by the network ----

    @Override
    public void onConnected() {
        isEstablished = true;
        notifySelectors();
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        Connection open = Objects.requireNonNull(connection);
        if (process.observer().onReceive(open.id(), bytes)) {
            received.add(ByteBuffer.wrap(bytes));
        } else {
            closeReason = CloseReason.RESET;
            open.close(closeReason);
        }
        notifySelectors();
    }

    @Override
    public void onWritable() {
        isSendQueueFull = false;
        notifySelectors();
    }

    @Override
    public void onClosed(CloseReason why) {
        closeReason = why;
        notifySelectors();
    }

    private void notifySelectors() {
        keys.forEach(SimulatedSelector.Key::onChannelChanged);
    }

    // ---- called by the application ----

    @Override
    public boolean connect(SocketAddress address) {
        remote = (InetSocketAddress) address;
        HostPort peer = new HostPort(remote.getHostString(), remote.getPort());
        if (isBlocking()) {
            throw process.reject("opens a blocking socket to " + peer, "give the application an in-memory fake");
        }
        if (process.machineOf(peer.host()).isEmpty()) {
            throw process.reject("connects to " + peer,
                    "use the simulation's bootstrapServers(), or an in-memory fake");
        }
        connection = process.env().network().connect(peer, this);
        return false;
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (!isEstablished && closeReason != null) {
            throw new ConnectException("Connection failed: " + closeReason);
        }
        isConnectFinished = isEstablished;
        return isConnectFinished;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return (int) read(new ByteBuffer[] {target});
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int count) throws IOException {
        requireConnection();
        if (received.isEmpty() && closeReason == CloseReason.PEER_CLOSED) {
            return -1;
        }
        if (received.isEmpty() && closeReason != null) {
            throw new SocketException("Connection reset");
        }
        long totalBytes = 0;
        for (int i = offset; i < offset + count; i++) {
            while (targets[i].hasRemaining() && !received.isEmpty()) {
                ByteBuffer source = received.element();
                int lengthBytes = Math.min(source.remaining(), targets[i].remaining());
                targets[i].put(source.array(), source.position(), lengthBytes);
                source.position(source.position() + lengthBytes);
                totalBytes += lengthBytes;
                if (!source.hasRemaining()) {
                    received.remove();
                }
            }
        }
        return totalBytes;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source});
    }

    /** Writes all bytes or none. */
    @Override
    public long write(ByteBuffer[] sources, int offset, int count) throws IOException {
        Connection open = requireConnection();
        if (closeReason != null) {
            throw new SocketException("Broken pipe");
        }
        ByteBuffer joined = ByteBuffer.allocate(
                Arrays.stream(sources, offset, offset + count).mapToInt(ByteBuffer::remaining).sum());
        for (int i = offset; i < offset + count; i++) {
            joined.put(sources[i].duplicate());
        }
        byte[] bytes = joined.array();
        isSendQueueFull =
                bytes.length > 0 && !open.trySend(new Outbound().add(new UnsafeBuffer(bytes), 0, bytes.length));
        if (isSendQueueFull) {
            return 0;
        }
        for (int i = offset; i < offset + count; i++) {
            sources[i].position(sources[i].limit());
        }
        process.observer().onWrite(open.id(), bytes);
        return bytes.length;
    }

    private Connection requireConnection() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (connection == null) {
            throw new NotYetConnectedException();
        }
        return connection;
    }

    @Override
    protected void implCloseSelectableChannel() {
        if (connection != null) {
            connection.closeAfterSends(CloseReason.DONE);
        }
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {
        // connect() rejects a blocking channel.
    }

    @Override
    public Socket socket() {
        return socket;
    }

    @Override
    public boolean isConnected() {
        return isConnectFinished && isOpen();
    }

    @Override
    public boolean isConnectionPending() {
        return connection != null && !isConnectFinished;
    }

    @Override
    public @Nullable InetSocketAddress getRemoteAddress() {
        return remote;
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return new InetSocketAddress(process.resolve(null), connection == null ? 0 : connection.local().port());
    }

    @Override
    public SocketChannel bind(@Nullable SocketAddress local) {
        throw process.reject("binds a socket", "leave the local address to the network");
    }

    @Override
    public SocketChannel shutdownInput() {
        throw process.reject("closes half of a socket", "close all of it");
    }

    @Override
    public SocketChannel shutdownOutput() {
        return shutdownInput();
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> option, T value) {
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> option) {
        return null;
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }
}
