package dev.seedlog.real.network;

import static java.util.Objects.requireNonNull;

import dev.seedlog.real.disk.RealFileRegion;
import org.jspecify.annotations.Nullable;

/** A file region in a connection's send queue. Instances are reused. */
final class RegionPart extends SendPart {

    private @Nullable RealFileRegion region;
    private int sent;

    void hold(RealFileRegion newRegion) {
        region = newRegion;
        sent = 0;
    }

    RealFileRegion region() {
        return requireNonNull(region);
    }

    int sent() {
        return sent;
    }

    void advance(int bytes) {
        sent += bytes;
    }

    @Override
    int remaining() {
        return requireNonNull(region).sizeBytes() - sent;
    }

    /** Releases the region. */
    void drop() {
        RealFileRegion done = region;
        region = null;
        requireNonNull(done).release();
    }
}
