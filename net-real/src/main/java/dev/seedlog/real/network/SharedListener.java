package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.real.tls.TlsContext;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Distributes the connections accepted at one listener address among the node's shards. */
final class SharedListener {

    /** A shard that receives some of the listener's connections. */
    interface Share {

        /** Passes a connection to the shard, from the listener's thread. */
        void handOver(SocketChannel accepted);
    }

    private static final Share[] NO_SHARES = {};

    private final HostPort boundTo;
    private final @Nullable TlsContext tls;
    /** Other shards add and remove their shares. */
    private final List<Share> shares = new CopyOnWriteArrayList<>();
    private int last;

    /**
     * @param tls the keys and certificates; null without TLS
     * @param own the share of the shard that accepts the connections
     */
    SharedListener(HostPort boundTo, @Nullable TlsContext tls, Share own) {
        this.boundTo = boundTo;
        this.tls = tls;
        shares.add(own);
    }

    HostPort boundTo() {
        return boundTo;
    }

    /** The keys and certificates; null without TLS. */
    @Nullable TlsContext tls() {
        return tls;
    }

    void add(Share share) {
        shares.add(share);
    }

    void remove(Share share) {
        shares.remove(share);
    }

    /** Distributes connections round-robin; on the listener's thread. */
    void dealOut(SocketChannel accepted) {
        Share[] now = shares.toArray(NO_SHARES);
        last = (last + 1) % now.length;
        now[last].handOver(accepted);
    }
}
