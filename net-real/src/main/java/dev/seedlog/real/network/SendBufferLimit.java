package dev.seedlog.real.network;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Stops the kernel from growing a socket's send buffer to megabytes.
 *
 * <p>On Linux, setting a buffer size permanently disables autotuning, and the size is capped by {@code
 * net.core.wmem_max}, often at 208 KiB. A socket therefore cannot start small and be enlarged
 * later. Instead, a size is set only when enough bytes have passed for the buffer to matter, which leaves time to
 * exempt the connection.
 */
final class SendBufferLimit {

    private static final int UNLIMITED_TRAFFIC_BYTES = 128 * 1024;

    private boolean isEnabled;
    private boolean isSizeChosen;
    private long sentBytes;

    SendBufferLimit(SocketSettings settings) {
        isSizeChosen = settings.sendBufferBytes() != SocketSettings.UNSET;
    }

    void setEnabled(boolean enabled) {
        isEnabled = enabled;
    }

    /** Counts bytes that will be written after the next {@link #beforeWrite}. */
    void onQueued(long bytes) {
        sentBytes += bytes;
    }

    void beforeWrite(SocketChannel channel) throws IOException {
        if (isEnabled && !isSizeChosen && sentBytes > UNLIMITED_TRAFFIC_BYTES) {
            isSizeChosen = true;
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SocketSettings.LIMITED_BUFFER_BYTES);
        }
    }
}
