package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Timer;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening socket. */
final class RealListener implements Listener, Selectable {

    private static final Logger LOG = LoggerFactory.getLogger(RealListener.class);
    /** The limit of accepted connections per turn. */
    private static final int MAX_ACCEPTED_PER_TURN = 64;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ShardSockets sockets;
    private final ServerSocketChannel channel;
    private final SelectionKey key;
    private final SharedListener shared;
    private final SharedListeners listeners;
    private final Timer pause;

    /**
     * Starts to accept.
     *
     * @param shared distributes the connections
     * @param listeners the listeners of the node, which have this one until it is closed
     */
    RealListener(ShardSockets sockets, ServerSocketChannel channel, SharedListener shared, SharedListeners listeners)
            throws IOException {
        this.sockets = sockets;
        this.channel = channel;
        this.shared = shared;
        this.listeners = listeners;
        this.key = sockets.register(channel, SelectionKey.OP_ACCEPT, this);
        this.pause = sockets.timers().create("accept again at " + boundTo(), this::acceptAgain);
        listeners.add(shared);
    }

    @Override
    public HostPort boundTo() {
        return shared.boundTo();
    }

    @Override
    public void onReady(int readyOps) {
        for (int i = 0; i < MAX_ACCEPTED_PER_TURN && channel.isOpen(); i++) {
            SocketChannel accepted;
            try {
                accepted = channel.accept();
            } catch (IOException e) {
                // Probably no file descriptors are left. Without a pause, the selector would report the connection
                // again immediately.
                LOG.warn("Failed to accept a connection at {}; retrying", boundTo(), e);
                key.interestOps(0);
                pause.startIn(PAUSE_NANOS);
                return;
            }
            if (accepted == null) {
                return;
            }
            shared.dealOut(accepted);
        }
    }

    private void acceptAgain() {
        if (channel.isOpen()) {
            key.interestOps(SelectionKey.OP_ACCEPT);
        }
    }

    @Override
    public void hold() {
        pause.stop();
        if (channel.isOpen()) {
            key.interestOps(0);
        }
    }

    @Override
    public void distributeTo(List<Integer> shards) {
        shared.distributeTo(shards);
        acceptAgain();
    }

    @Override
    public void disconnectAll() {
        shared.disconnectAll();
    }

    @Override
    public void close() {
        if (channel.isOpen()) {
            abandon();
            // The port is only free after the selector has removed the channel.
            sockets.letGo();
        }
    }

    @Override
    public void abandon() {
        pause.stop();
        listeners.remove(shared);
        try {
            channel.close();
        } catch (IOException e) {
            LOG.warn("Failed to close the listener at {}", boundTo(), e);
        }
    }
}
