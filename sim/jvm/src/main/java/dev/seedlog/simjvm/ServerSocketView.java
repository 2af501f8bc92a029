package dev.seedlog.simjvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import org.jspecify.annotations.Nullable;

/** Adapts a simulated listening channel to the {@code ServerSocket} API. */
final class ServerSocketView extends ServerSocket {

    private final SimulatedServerChannel channel;

    ServerSocketView(SimulatedServerChannel channel, SimulatedSocketImpl options) {
        super(options);
        this.channel = channel;
    }

    @Override
    public void bind(@Nullable SocketAddress local, int backlog) throws IOException {
        channel.bind(local, backlog);
    }

    @Override
    public Socket accept() throws IOException {
        return channel.acceptAsSocket(getSoTimeout()).socket();
    }

    @Override
    public boolean isBound() {
        return channel.getLocalAddress() != null;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return channel.getLocalAddress() == null ? null : channel.getLocalAddress().getAddress();
    }

    @Override
    public int getLocalPort() {
        return channel.getLocalAddress() == null ? -1 : channel.getLocalAddress().getPort();
    }

    @Override
    public ServerSocketChannel getChannel() {
        return channel;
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
