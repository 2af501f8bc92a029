package dev.seedlog.wire;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import org.jspecify.annotations.Nullable;

/** The value of a {@code records} field: record batches in memory or in a range of a log file. */
public sealed interface Payload {

    /** No records, which differs from null. */
    Payload EMPTY = new Bytes(BufferSlice.EMPTY);

    /** The size without the length field. */
    int sizeBytes();

    /** Records in memory. */
    static Payload of(BufferSlice bytes) {
        return new Bytes(bytes);
    }

    /** Records in a file, which the kernel sends without a copy. */
    static Payload of(FileRegion region) {
        return new Region(region);
    }

    /**
     * Records in memory.
     *
     * @param slice a view that is valid only as long as the underlying buffer is valid
     */
    record Bytes(BufferSlice slice) implements Payload {
        @Override
        public int sizeBytes() {
            return slice.lengthBytes();
        }
    }

    /**
     * Records in a file. Two instances are equal only if they refer to the same region object.
     *
     * @param region one reference to the region; ownership passes to the sender of the message
     */
    record Region(FileRegion region) implements Payload {
        @Override
        public int sizeBytes() {
            return region.sizeBytes();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Region that && that.region == region;
        }

        /** Uses the size, because the region's own hash code may differ between runs. */
        @Override
        public int hashCode() {
            return region.sizeBytes();
        }

        @Override
        public String toString() {
            return "file region of " + region.sizeBytes() + " bytes";
        }
    }
}
