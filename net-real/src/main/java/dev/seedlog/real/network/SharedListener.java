package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.real.tls.TlsContext;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Distributes the connections accepted at one listener address among the node's shards. */
final class SharedListener {

    /** A shard that receives some of the listener's connections. */
    interface Share {

        /** Passes a connection to the shard, from the listener's thread. */
        void handOver(SocketChannel accepted);
    }

    private static final int MIN_PRUNE_SIZE = 64;

    private final HostPort boundTo;
    private final @Nullable TlsContext tls;
    /** Other shards add and remove their shares. */
    private final Map<Integer, Share> shares = new ConcurrentSkipListMap<>();
    /** The accepted connections. Closed connections are removed whenever the list has doubled. */
    private final List<SocketChannel> connections = new ArrayList<>();
    private int pruneSize = MIN_PRUNE_SIZE;
    private Collection<Integer> targets = shares.keySet();
    private int last;

    /**
     * @param tls the keys and certificates; null without TLS
     * @param own the share of the shard that accepts the connections
     */
    SharedListener(HostPort boundTo, @Nullable TlsContext tls, int shard, Share own) {
        this.boundTo = boundTo;
        this.tls = tls;
        shares.put(shard, own);
    }

    HostPort boundTo() {
        return boundTo;
    }

    /** The keys and certificates; null without TLS. */
    @Nullable TlsContext tls() {
        return tls;
    }

    void add(int shard, Share share) {
        shares.put(shard, share);
    }

    void remove(Share share) {
        shares.values().remove(share);
    }

    /** Distributes connections round-robin; on the listener's thread. */
    void dealOut(SocketChannel accepted) {
        List<Share> now = targets.stream().map(shares::get).filter(Objects::nonNull).toList();
        if (now.isEmpty()) {
            CloseHelper.quietClose(accepted);
            return;
        }
        if (connections.size() >= pruneSize) {
            connections.removeIf(connection -> !connection.isOpen());
            pruneSize = Math.max(MIN_PRUNE_SIZE, 2 * connections.size());
        }
        connections.add(accepted);
        last = (last + 1) % now.size();
        now.get(last).handOver(accepted);
    }

    /** Limits the distribution to these shards; on the listener's thread. */
    void distributeTo(List<Integer> shards) {
        targets = shards;
    }

    /** Shuts down the accepted connections, which their shards close later; on the listener's thread. */
    void disconnectAll() {
        // Unlike a close, a shutdown takes effect without the help of the connection's selector.
        connections.forEach(connection -> CloseHelper.quietClose(() -> connection.shutdownOutput().shutdownInput()));
        connections.clear();
    }
}
