package dev.seedlog.real.network;

import dev.seedlog.real.base.NioViews;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The network buffers shared by all connections on one shard (event loop). */
public final class NetworkBuffers {

    private static final int DISCARD_BYTES = 16 * 1024;

    private final ReceiveSlab slab;
    private final SendArena arena;
    private final long maxFreeTlsBytes;
    private final NioViews views = new NioViews();
    private @Nullable ByteBuffer discarded;
    private @Nullable TlsBuffers tls;

    /**
     * @param receiveSlabBytes the size of the receive buffer, and the limit for each turn
     * @param maxFreeBytes the limit of the free buffers that are kept for later use
     */
    public NetworkBuffers(int receiveSlabBytes, long maxFreeBytes) {
        this.maxFreeTlsBytes = maxFreeBytes / 2;
        this.arena = new SendArena(maxFreeBytes - maxFreeTlsBytes);
        this.slab = new ReceiveSlab(receiveSlabBytes);
    }

    ReceiveSlab slab() {
        return slab;
    }

    SendArena arena() {
        return arena;
    }

    /** The views for reading into the buffers of handlers. */
    NioViews views() {
        return views;
    }

    /** A buffer for discarded input. */
    ByteBuffer discarded() {
        if (discarded == null) {
            discarded = ByteBuffer.allocateDirect(DISCARD_BYTES);
        }
        return discarded.clear();
    }

    /** The buffers for TLS, which exist from the first use on. */
    TlsBuffers tls() {
        if (tls == null) {
            tls = new TlsBuffers(maxFreeTlsBytes);
        }
        return tls;
    }
}
