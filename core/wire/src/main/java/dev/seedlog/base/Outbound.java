package dev.seedlog.base;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** A message to send: a sequence of byte ranges and file regions. Instances are reusable to avoid allocations. */
public final class Outbound {

    private static final int INITIAL_PARTS = 8;

    private DirectBuffer[] buffers = new DirectBuffer[INITIAL_PARTS];
    private int[] offsets = new int[INITIAL_PARTS];
    private int[] lengths = new int[INITIAL_PARTS];
    private FileRegion[] regions = new FileRegion[INITIAL_PARTS];
    private int count;
    private long sizeBytes;

    /** Removes all parts without releasing regions, which belong to the connection that accepted the message. */
    public Outbound clear() {
        Arrays.fill(buffers, 0, count, null);
        Arrays.fill(regions, 0, count, null);
        count = 0;
        sizeBytes = 0;
        return this;
    }

    /** Appends bytes, which must not change until the message is accepted. */
    public Outbound add(DirectBuffer buffer, int offset, int lengthBytes) {
        ensureCapacity();
        buffers[count] = buffer;
        offsets[count] = offset;
        return added(lengthBytes);
    }

    /** Appends bytes, which must not change until the message is accepted. */
    public Outbound add(BufferSlice bytes) {
        return add(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
    }

    /** Appends a file region with one reference, which the connection takes over. */
    public Outbound add(FileRegion region) {
        if (region instanceof MemoryRegion memory) {
            return add(memory.bytes());
        }
        ensureCapacity();
        regions[count] = region;
        return added(region.sizeBytes());
    }

    /** The number of parts. */
    public int parts() {
        return count;
    }

    /** The total size. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** The file region of a part, or null if the part is a byte range. */
    public @Nullable FileRegion region(int part) {
        return regions[part];
    }

    /** The buffer of a part, or null if the part is a file region. */
    public @Nullable DirectBuffer buffer(int part) {
        return buffers[part];
    }

    /** The position of a part in its buffer. */
    public int offset(int part) {
        return offsets[part];
    }

    /** The size of a part. */
    public int lengthBytes(int part) {
        return lengths[part];
    }

    /** Releases all regions of a message that was not accepted. */
    public void releaseRegions() {
        for (int i = 0; i < count; i++) {
            if (regions[i] != null) {
                regions[i].release();
            }
        }
        clear();
    }

    private Outbound added(int lengthBytes) {
        lengths[count++] = lengthBytes;
        sizeBytes += lengthBytes;
        return this;
    }

    private void ensureCapacity() {
        if (count == lengths.length) {
            int capacity = 2 * count;
            buffers = Arrays.copyOf(buffers, capacity);
            offsets = Arrays.copyOf(offsets, capacity);
            lengths = Arrays.copyOf(lengths, capacity);
            regions = Arrays.copyOf(regions, capacity);
        }
    }
}
