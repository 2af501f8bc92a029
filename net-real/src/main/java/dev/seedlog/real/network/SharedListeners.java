package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Tracks a node's listeners, and the accepted connections that are being handed over to other shards. */
final class SharedListeners {

    private final Map<HostPort, SharedListener> bound = new ConcurrentHashMap<>();
    private final Set<SocketChannel> inTransit = ConcurrentHashMap.newKeySet();

    void add(SharedListener listener) {
        bound.put(listener.boundTo(), listener);
    }

    void remove(SharedListener listener) {
        bound.remove(listener.boundTo(), listener);
    }

    /** The listener at an address. */
    @Nullable SharedListener find(HostPort at) {
        return bound.get(at);
    }

    void departs(SocketChannel channel) {
        inTransit.add(channel);
    }

    void arrives(SocketChannel channel) {
        inTransit.remove(channel);
    }

    /** Closes the connections that have not arrived, after the end of the node. */
    void closeAll() {
        inTransit.forEach(CloseHelper::quietClose);
    }
}
