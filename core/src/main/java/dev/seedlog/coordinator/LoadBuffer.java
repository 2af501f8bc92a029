package dev.seedlog.coordinator;

import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The shared read buffer for loading internal topic partitions. Only one partition can use the buffer at a time, so
 * memory usage does not grow with the number of partitions that a broker takes over.
 */
final class LoadBuffer {

    /** The initial size. Most partitions are small. */
    private static final int FIRST_BYTES = 4 * 1_024;
    private static final int KEPT_BYTES = 1_024 * 1_024;

    private ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(FIRST_BYTES);
    private @Nullable LogLoad<?> holder;

    /**
     * Acquires the buffer.
     *
     * @return false if another load uses it
     */
    boolean take(LogLoad<?> load) {
        if (holder == null) {
            holder = load;
        }
        return holder == load;
    }

    /** The buffer, for the load that has acquired it. */
    ExpandableArrayBuffer bytes() {
        return bytes;
    }

    /** Releases the buffer if the load has acquired it. */
    void release(LogLoad<?> load) {
        if (holder == load) {
            holder = null;
            if (bytes.capacity() > KEPT_BYTES) {
                bytes = new ExpandableArrayBuffer(FIRST_BYTES);
            }
        }
    }
}
