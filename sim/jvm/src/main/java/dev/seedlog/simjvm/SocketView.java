package dev.seedlog.simjvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** The addresses and options of a channel, which Kafka's clients reach through its socket. Options have no effect. */
final class SocketView extends Socket {

    private static final int BUFFER_BYTES = 65_536;

    private final SimulatedSocketChannel channel;

    SocketView(SimulatedSocketChannel channel) {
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
    public int getSendBufferSize() {
        return BUFFER_BYTES;
    }

    @Override
    public int getReceiveBufferSize() {
        return BUFFER_BYTES;
    }

    @Override
    public int getSoTimeout() {
        return 0;
    }

    @Override
    public void setSendBufferSize(int sizeBytes) {
    }

    @Override
    public void setReceiveBufferSize(int sizeBytes) {
    }

    @Override
    public void setKeepAlive(boolean isOn) {
    }

    @Override
    public void setTcpNoDelay(boolean isOn) {
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
