package dev.seedlog.simjvm;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** Adapts a simulated socket channel to the {@code Socket} API. */
final class SocketView extends Socket {

    private final SimulatedSocketChannel channel;
    private final SimulatedSocketImpl blocking;

    SocketView(SimulatedSocketChannel channel, SimulatedSocketImpl blocking) throws SocketException {
        super(blocking);
        this.blocking = blocking;
        this.channel = channel;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return channel.getRemoteAddress() == null ? null : channel.getRemoteAddress().getAddress();
    }

    @Override
    public int getPort() {
        return channel.getRemoteAddress() == null ? 0 : channel.getRemoteAddress().getPort();
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return channel.getRemoteAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return channel.getLocalAddress().getAddress();
    }

    @Override
    public int getLocalPort() {
        return channel.getLocalAddress().getPort();
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return channel.getLocalAddress();
    }

    @Override
    public void connect(SocketAddress address, int timeoutMs) throws IOException {
        blocking.connect(address, timeoutMs);
    }

    @Override
    public InputStream getInputStream() {
        return blocking.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
        return blocking.getOutputStream();
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isInputShutdown() {
        return channel.isInputShutDown();
    }

    @Override
    public boolean isOutputShutdown() {
        return channel.isOutputShutDown();
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    public boolean isConnected() {
        return channel.isConnected();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
