package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.simjvm.hook.ThreadHooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A socket channel backed by a simulated network connection. */
final class SimulatedSocketChannel extends SocketChannel implements ConnectionHandler, Readiness.Source {

    /**
     * The type of peer. A service is a listening Java process, and a caller is a Java process that has connected to
     * this process.
     */
    private enum Peer {
        BROKER, SERVICE, CALLER
    }

    /**
     * The state of one direction of the connection. The output is {@code ENDING} while its FIN waits for buffer space.
     * The input is {@code ENDING} once a FIN has been received.
     */
    private enum StreamState {
        OPEN, ENDING, SHUT_DOWN
    }

    private final JavaProcess process;
    private final Socket socket;
    private final IgnoredOptions options = new IgnoredOptions();
    private final Readiness readiness = new Readiness(this, this::readyOps);
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private Peer peer = Peer.BROKER;
    private StreamState input = StreamState.OPEN;
    private StreamState output = StreamState.OPEN;
    private long receivedBytes;
    private long sentBytes;
    private @Nullable Connection connection;
    private @Nullable InetSocketAddress remote;
    private @Nullable CloseReason closeReason;
    private boolean isEstablished;
    private boolean isConnectFinished;
    private boolean isSendQueueFull;

    SimulatedSocketChannel(JavaProcess process) {
        super(process.selectorProvider());
        this.process = process;
        try {
            this.socket = new SocketView(this, new SimulatedSocketImpl(process, options, this));
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    static SimulatedSocketChannel accepted(JavaProcess process, Connection connection) {
        SimulatedSocketChannel channel = new SimulatedSocketChannel(process);
        channel.connection = connection;
        channel.remote = process.hosts().resolve(connection.remote());
        channel.peer = Peer.CALLER;
        channel.isEstablished = true;
        channel.isConnectFinished = true;
        process.hosts().onOpened(connection);
        return channel;
    }

    @Override
    public Readiness readiness() {
        return readiness;
    }

    private int readyOps() {
        boolean isBroken = closeReason != null;
        if (!isConnectFinished) {
            return isEstablished || isBroken ? SelectionKey.OP_CONNECT : 0;
        }
        return (isBroken || !received.isEmpty() || input != StreamState.OPEN ? SelectionKey.OP_READ : 0)
                | (isBroken || !isSendQueueFull ? SelectionKey.OP_WRITE : 0);
    }

    // ---- called by the network ----

    @Override
    public void onConnected() {
        isEstablished = true;
        peer = process.hosts().isService(Objects.requireNonNull(connection).remote()) ? Peer.SERVICE : Peer.BROKER;
        readiness.onChanged();
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        Connection open = Objects.requireNonNull(connection);
        byte[] bytes = new byte[(int) Math.min(length, process.hosts().inputLengthBytes(open) - receivedBytes)];
        buffer.getBytes(offset, bytes);
        receivedBytes += bytes.length;
        if (input == StreamState.SHUT_DOWN) {
            return;
        }
        if (bytes.length == 0) {
            input = StreamState.ENDING;
        } else if (isDelivered(open, bytes)) {
            received.add(ByteBuffer.wrap(bytes));
            input = bytes.length < length ? StreamState.ENDING : StreamState.OPEN;
        } else {
            closeReason = CloseReason.RESET;
            open.close(closeReason);
        }
        readiness.onChanged();
    }

    private boolean isDelivered(Connection open, byte[] bytes) {
        return switch (peer) {
            case BROKER -> process.observer().onReceive(open.id(), bytes);
            case SERVICE -> process.observer().onCallResponse(open.id(), open.remote(), bytes);
            case CALLER -> true;
        };
    }

    @Override
    public void onWritable() {
        isSendQueueFull = false;
        sendPendingFin();
        readiness.onChanged();
    }

    @Override
    public void onClosed(CloseReason why) {
        closeReason = why;
        readiness.onChanged();
    }

    // ---- called by the application ----

    @Override
    public boolean connect(SocketAddress address) throws IOException {
        beginConnect(address);
        return isBlocking() && finishConnect();
    }

    void beginConnect(SocketAddress address) throws IOException {
        requireOpen();
        if (connection != null) {
            throw new AlreadyConnectedException();
        }
        InetSocketAddress to = (InetSocketAddress) address;
        HostPort target = process.hosts().route(process.host(), to).orElseThrow(() -> process.reject(
                "connects to " + to.getHostString() + ":" + to.getPort(),
                "use the simulation's bootstrapServers(), or the name of a process that the test has started before"));
        remote = to;
        connection = process.env().network().connect(target, this);
        process.hosts().onOpened(connection);
        process.requestTurn();
    }

    @Override
    public boolean finishConnect() throws IOException {
        requireConnection();
        if (isBlocking() && !isConnectFinished) {
            readiness.awaitAsChannel(SelectionKey.OP_CONNECT);
        }
        return finishConnectNow();
    }

    boolean finishConnectNow() throws ConnectException {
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
        if (isBlocking() && Arrays.stream(targets, offset, offset + count).anyMatch(ByteBuffer::hasRemaining)) {
            readiness.awaitAsChannel(SelectionKey.OP_READ);
        }
        return readNow(Arrays.copyOfRange(targets, offset, offset + count));
    }

    int availableBytes() {
        return received.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    long readNow(ByteBuffer... targets) throws IOException {
        if (received.isEmpty() && (closeReason == CloseReason.PEER_CLOSED || input != StreamState.OPEN)) {
            return -1;
        }
        if (received.isEmpty() && closeReason != null) {
            throw new SocketException("Connection reset");
        }
        long totalBytes = 0;
        for (ByteBuffer target : targets) {
            while (target.hasRemaining() && !received.isEmpty()) {
                ByteBuffer source = received.element();
                int lengthBytes = Math.min(source.remaining(), target.remaining());
                target.put(source.array(), source.position(), lengthBytes);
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

    @Override
    public long write(ByteBuffer[] sources, int offset, int count) throws IOException {
        long writtenBytes = writeNow(Arrays.copyOfRange(sources, offset, offset + count));
        if (isBlocking() && isSendQueueFull) {
            readiness.awaitAsChannel(SelectionKey.OP_WRITE);
            return write(sources, offset, count);
        }
        return writtenBytes;
    }

    /** Writes all bytes or none. */
    long writeNow(ByteBuffer... sources) throws IOException {
        Connection open = requireConnection();
        if (closeReason != null || isOutputShutDown()) {
            throw new SocketException("Broken pipe");
        }
        ByteBuffer joined = ByteBuffer.allocate(Arrays.stream(sources).mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer source : sources) {
            joined.put(source.duplicate());
        }
        byte[] bytes = joined.array();
        isSendQueueFull = bytes.length > 0 && !trySend(bytes);
        if (isSendQueueFull || bytes.length == 0) {
            return 0;
        }
        for (ByteBuffer source : sources) {
            source.position(source.limit());
        }
        sentBytes += bytes.length;
        switch (peer) {
            case BROKER -> process.observer().onWrite(open.id(), bytes);
            case SERVICE -> process.observer().onCall(open.id(), open.remote(), bytes);
            case CALLER -> process.observer().onRespond(open.remote().host(), bytes);
        }
        return bytes.length;
    }

    private boolean trySend(byte[] bytes) {
        process.requestTurn();
        return Objects.requireNonNull(connection).trySend(new Outbound().add(new UnsafeBuffer(bytes), 0, bytes.length));
    }

    /** The JDK's streams flush in finally blocks, which a killed thread still runs. */
    private void requireOpen() throws ClosedChannelException {
        ThreadHooks.checkAlive();
        process.checkClientUse();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private Connection requireConnection() throws ClosedChannelException {
        requireOpen();
        if (connection == null) {
            throw new NotYetConnectedException();
        }
        return connection;
    }

    @Override
    protected void implCloseSelectableChannel() {
        if (connection != null && process.canCloseSockets()) {
            connection.closeAfterSends(CloseReason.DONE);
            process.requestTurn();
            readiness.onChanged();
        }
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {
        // Each operation asks for the mode.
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
        // The network chooses the local port.
        return this;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        requireConnection();
        input = StreamState.SHUT_DOWN;
        received.clear();
        readiness.onChanged();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        Connection open = requireConnection();
        if (peer == Peer.BROKER && isEstablished) {
            throw process.reject("half-closes a connection to a broker", "close the connection completely");
        }
        if (output == StreamState.OPEN && isEstablished) {
            output = StreamState.ENDING;
            process.hosts().onOutputShutDown(open, sentBytes);
            sendPendingFin();
        }
        return this;
    }

    private void sendPendingFin() {
        if (output == StreamState.ENDING && trySend(new byte[1])) {
            output = StreamState.SHUT_DOWN;
        }
    }

    boolean isInputShutDown() {
        return input == StreamState.SHUT_DOWN;
    }

    boolean isOutputShutDown() {
        return output != StreamState.OPEN;
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> option, T value) {
        options.set(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) {
        return options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return IgnoredOptions.supported();
    }
}
