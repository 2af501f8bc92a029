package dev.seedlog.simjvm;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Implements {@code Socket} and {@code ServerSocket} as blocking calls with timeouts on a simulated channel. */
final class SimulatedSocketImpl extends SocketImpl {

    private final JavaProcess process;
    private final IgnoredOptions options;
    private @Nullable SimulatedSocketChannel channel;
    private @Nullable SimulatedServerChannel server;
    private int timeoutMs;

    /** Without a channel, it opens one when it connects or listens. */
    SimulatedSocketImpl(JavaProcess process, IgnoredOptions options, @Nullable SimulatedSocketChannel channel) {
        this.process = process;
        this.options = options;
        this.channel = channel;
    }

    private SimulatedSocketChannel channel() {
        if (channel == null) {
            channel = new SimulatedSocketChannel(process);
        }
        return channel;
    }

    @Override
    protected void create(boolean isStream) {
        // It is not known yet whether the socket connects or listens.
    }

    @Override
    protected void connect(String host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(InetAddress host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(SocketAddress remote, int connectTimeoutMs) throws IOException {
        try {
            channel().beginConnect(remote);
            channel().readiness().awaitAsSocket(SelectionKey.OP_CONNECT, connectTimeoutMs, "Connect");
            channel().finishConnectNow();
        } catch (IOException e) {
            close();
            throw e;
        }
        adopt(channel());
    }

    private void adopt(SimulatedSocketChannel connected) {
        InetSocketAddress remote = Objects.requireNonNull(connected.getRemoteAddress());
        channel = connected;
        address = remote.getAddress();
        port = remote.getPort();
        localport = connected.getLocalAddress().getPort();
    }

    @Override
    protected void bind(InetAddress host, int localPort) {
        address = host;
        localport = localPort;
    }

    @Override
    protected void listen(int backlog) throws IOException {
        server = new SimulatedServerChannel(process);
        localport = server.bind(new InetSocketAddress(localport), backlog).socket().getLocalPort();
    }

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
        ((SimulatedSocketImpl) accepted).adopt(Objects.requireNonNull(server).acceptAsSocket(timeoutMs));
    }

    @Override
    protected InputStream getInputStream() {
        return new Input();
    }

    @Override
    protected OutputStream getOutputStream() {
        return new Output();
    }

    @Override
    protected int available() {
        return channel().availableBytes();
    }

    @Override
    protected void shutdownInput() throws IOException {
        channel().shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        channel().shutdownOutput();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw new SocketException("Urgent data not supported");
    }

    @Override
    protected void close() throws IOException {
        (server != null ? server : channel()).close();
    }

    @Override
    public void setOption(int id, Object value) {
        SocketOption<?> option = IgnoredOptions.withId(id);
        if (option != null) {
            options.set(option, value);
        } else if (id == SO_TIMEOUT) {
            timeoutMs = (Integer) value;
        }
    }

    @Override
    public Object getOption(int id) {
        SocketOption<?> option = IgnoredOptions.withId(id);
        return switch (id) {
            case SO_TIMEOUT -> timeoutMs;
            case SO_BINDADDR -> process.resolve(null);
            default -> option == null ? Boolean.FALSE : options.get(option);
        };
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) {
        options.set(option, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> option) {
        return options.get(option);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return IgnoredOptions.supported();
    }

    private final class Input extends InputStream {

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            process.checkClientUse();
            channel().readiness().awaitAsSocket(SelectionKey.OP_READ, timeoutMs, "Read");
            return (int) channel().readNow(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public int available() {
            return channel().availableBytes();
        }

        @Override
        public void close() throws IOException {
            channel().close();
        }
    }

    private final class Output extends OutputStream {

        @Override
        public void write(int next) throws IOException {
            write(new byte[] {(byte) next});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            process.checkClientUse();
            ByteBuffer source = ByteBuffer.wrap(bytes, offset, length);
            while (source.hasRemaining()) {
                channel().readiness().awaitAsSocket(SelectionKey.OP_WRITE, 0, "Write");
                channel().writeNow(source);
            }
        }

        @Override
        public void close() throws IOException {
            channel().close();
        }
    }
}
