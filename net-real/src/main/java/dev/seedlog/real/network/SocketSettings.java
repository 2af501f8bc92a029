package dev.seedlog.real.network;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * The socket options.
 *
 * @param sendBufferBytes {@code socket.send.buffer.bytes}, -1 for unlimited autotuning, or {@link #UNSET}
 * @param receiveBufferBytes {@code socket.receive.buffer.bytes}, -1 for unlimited autotuning, or {@link #UNSET}
 * @param backlog {@code socket.listen.backlog.size}
 * @param handshakeNanos the TLS handshake timeout, measured from the first byte
 */
public record SocketSettings(int sendBufferBytes, int receiveBufferBytes, int backlog, long handshakeNanos) {

    /** A buffer size that the operator has not chosen: autotuning, except for the limits of accepted sockets. */
    public static final int UNSET = -2;

    /** The default limit of an accepted socket's buffers. Linux doubles this size to allow for its own overhead. */
    static final int LIMITED_BUFFER_BYTES = 256 * 1024;

    private static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The default buffer sizes, and a backlog of 50. */
    public static final SocketSettings DEFAULT = new SocketSettings(UNSET, UNSET, 50);

    /** Options with a limit of 30 seconds for handshakes. */
    public SocketSettings(int sendBufferBytes, int receiveBufferBytes, int backlog) {
        this(sendBufferBytes, receiveBufferBytes, backlog, HANDSHAKE_NANOS);
    }

    /**
     * Sets the receive buffer size that accepted sockets inherit, before the listener is bound. The size cannot be
     * limited later: autotuning may have offered the peer a larger TCP window by then, and packets would be dropped.
     * Replication is not limited, because followers receive records on outgoing connections.
     */
    void applyToListener(ServerSocketChannel channel) throws IOException {
        int sizeBytes = receiveBufferBytes == UNSET ? LIMITED_BUFFER_BYTES : receiveBufferBytes;
        if (sizeBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, sizeBytes);
        }
    }

    /** Prepares the socket of a connection. */
    void apply(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (sendBufferBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, sendBufferBytes);
        }
        if (receiveBufferBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBufferBytes);
        }
    }
}
