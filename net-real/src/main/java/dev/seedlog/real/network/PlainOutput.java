package dev.seedlog.real.network;

import dev.seedlog.env.CloseReason;
import dev.seedlog.real.disk.RealFileRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Writes unencrypted output to a socket, using zero-copy transfer for file regions. */
final class PlainOutput implements SocketOutput {

    private final SocketChannel channel;

    PlainOutput(SocketChannel channel) {
        this.channel = channel;
    }

    @Override
    public int write(ByteBuffer[] views, int count) throws IOException {
        return count == 1 ? channel.write(views[0]) : (int) channel.write(views, 0, count);
    }

    @Override
    public int transfer(RealFileRegion region, int from, int lengthBytes) throws IOException, RegionFailure {
        long sent = region.transferTo(channel, from, lengthBytes);
        if (sent == RealFileRegion.TRUNCATED) {
            throw new RegionFailure(CloseReason.REGION_TRUNCATED, null);
        }
        return (int) sent;
    }

    @Override
    public boolean flush() {
        return true;
    }
}
