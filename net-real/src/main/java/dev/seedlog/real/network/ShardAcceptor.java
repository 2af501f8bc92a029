package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.ListenerShare;
import dev.seedlog.real.base.Inbox;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** Lets a shard (event loop) serve some of the connections that another shard's listener accepts. */
final class ShardAcceptor implements ListenerShare, SharedListener.Share {

    private final SharedListener shared;
    private final SharedListeners listeners;
    private final Inbox inbox;
    private final Consumer<SocketChannel> accept;
    /** Only used on the shard. */
    private boolean closed;

    /**
     * Takes its share of the next connections.
     *
     * @param inbox the callbacks for the shard's network phase
     * @param accept serves a connection, on the shard
     */
    ShardAcceptor(int shard, SharedListener shared, SharedListeners listeners, Inbox inbox,
            Consumer<SocketChannel> accept) {
        this.shared = shared;
        this.listeners = listeners;
        this.inbox = inbox;
        this.accept = accept;
        shared.add(shard, this);
    }

    @Override
    public void handOver(SocketChannel accepted) {
        listeners.departs(accepted);
        inbox.post(() -> {
            listeners.arrives(accepted);
            if (closed) {
                CloseHelper.quietClose(accepted);
            } else {
                accept.accept(accepted);
            }
        });
    }

    @Override
    public HostPort boundTo() {
        return shared.boundTo();
    }

    @Override
    public void close() {
        closed = true;
        shared.remove(this);
    }
}
