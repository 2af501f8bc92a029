package dev.seedlog.real.network;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Stops the kernel from growing a socket's buffers to megabytes.
 *
 * <p>On Linux, setting a buffer size permanently disables autotuning, and the size is capped by {@code
 * net.core.wmem_max} or {@code rmem_max}, often at 208 KiB. A socket therefore cannot start small and be enlarged
 * later. Instead, a size is set only when enough bytes have passed for the buffer to matter, which leaves time to
 * exempt the connection. The directions are independent, so a large first request does not limit the responses.
 */
final class SocketBufferLimit {

    /** Linux doubles this size to allow for its own overhead. */
    static final int BUFFER_BYTES = 256 * 1024;
    private static final int CHECK_INTERVAL_BYTES = 128 * 1024;

    private boolean isEnabled;
    private boolean isSendSizeChosen;
    private boolean isReceiveSizeChosen;
    private long sentBytes;
    private long receivedSinceCheckBytes;

    SocketBufferLimit(SocketSettings settings) {
        isSendSizeChosen = settings.sendBufferBytes() != SocketSettings.UNSET;
        isReceiveSizeChosen = settings.receiveBufferBytes() != SocketSettings.UNSET;
    }

    void setEnabled(boolean enabled) {
        isEnabled = enabled;
    }

    /** Counts bytes that will be written after the next {@link #beforeWrite}. */
    void onQueued(long bytes) {
        sentBytes += bytes;
    }

    void beforeWrite(SocketChannel channel) throws IOException {
        if (isEnabled && !isSendSizeChosen && sentBytes > CHECK_INTERVAL_BYTES) {
            isSendSizeChosen = true;
            channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
        }
    }

    /**
     * Limits the receive buffer once autotuning, which is driven by reads, has brought it near the limit. Setting the
     * size earlier could leave the TCP window at its initial maximum of about 64 KiB.
     */
    void afterRead(SocketChannel channel, int bytes) throws IOException {
        receivedSinceCheckBytes += bytes;
        if (isEnabled && !isReceiveSizeChosen && receivedSinceCheckBytes > CHECK_INTERVAL_BYTES) {
            receivedSinceCheckBytes = 0;
            if (channel.getOption(StandardSocketOptions.SO_RCVBUF) >= BUFFER_BYTES / 2) {
                isReceiveSizeChosen = true;
                channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
            }
        }
    }
}
