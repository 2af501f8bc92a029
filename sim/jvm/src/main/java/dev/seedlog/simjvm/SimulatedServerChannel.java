package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.NetworkException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listening socket on the simulated network. It listens on all of its host's addresses and has no backlog limit. */
final class SimulatedServerChannel extends ServerSocketChannel implements Readiness.Source {

    private final JavaProcess process;
    private final Deque<SimulatedSocketChannel> backlog = new ArrayDeque<>();
    private final Readiness readiness = new Readiness(this, () -> backlog.isEmpty() ? 0 : SelectionKey.OP_ACCEPT);
    private final IgnoredOptions options = new IgnoredOptions();
    private final ServerSocket socket;
    private @Nullable Listener listener;

    SimulatedServerChannel(JavaProcess process) {
        super(process.selectorProvider());
        this.process = process;
        this.socket = new ServerSocketView(this, new SimulatedSocketImpl(process, options, null));
    }

    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress local, int maxBacklog) throws IOException {
        requireOpen();
        if (listener != null) {
            throw new AlreadyBoundException();
        }
        HostPort address = new HostPort(process.host(), local == null ? 0 : ((InetSocketAddress) local).getPort());
        try {
            listener = process.env().network().listen(address, this::onConnection);
        } catch (NetworkException e) {
            throw new BindException("Address already in use");
        }
        process.hosts().onListen(listener.boundTo());
        process.observer().onListen(listener.boundTo().port(), true);
        return this;
    }

    private @Nullable ConnectionHandler onConnection(Connection connection) {
        if (!isOpen()) {
            return null;
        }
        backlog.add(SimulatedSocketChannel.accepted(process, connection));
        readiness.onChanged();
        return backlog.getLast();
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        requireOpen();
        if (listener == null) {
            throw new NotYetBoundException();
        }
        if (isBlocking()) {
            readiness.awaitAsChannel(SelectionKey.OP_ACCEPT);
        }
        return backlog.poll();
    }

    SimulatedSocketChannel acceptAsSocket(int timeoutMs) throws IOException {
        process.checkClientUse();
        readiness.awaitAsSocket(SelectionKey.OP_ACCEPT, timeoutMs, "Accept");
        return backlog.remove();
    }

    private void requireOpen() throws ClosedChannelException {
        process.checkClientUse();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        if (listener != null && process.canCloseSockets()) {
            listener.close();
            process.observer().onListen(listener.boundTo().port(), false);
            while (!backlog.isEmpty()) {
                backlog.remove().close();
            }
            readiness.onChanged();
        }
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {
        // accept() asks for the mode.
    }

    @Override
    public Readiness readiness() {
        return readiness;
    }

    @Override
    public ServerSocket socket() {
        return socket;
    }

    @Override
    public @Nullable InetSocketAddress getLocalAddress() {
        return listener == null ? null : process.hosts().resolve(listener.boundTo());
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> option, T value) {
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
