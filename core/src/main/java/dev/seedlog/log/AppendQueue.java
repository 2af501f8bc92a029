package dev.seedlog.log;

import dev.seedlog.base.BufferSlice;
import java.util.Arrays;

/**
 * Collects the batches appended to a log during one event loop iteration. The batches are not copied, so their buffers
 * must remain unchanged until they are written at the end of the iteration.
 */
final class AppendQueue {

    private static final int FIRST_CAPACITY = 4;

    private BufferSlice[] slices = new BufferSlice[0];
    private int count;
    private int sizeBytes;

    void add(BufferSlice slice) {
        if (count == slices.length) {
            slices = Arrays.copyOf(slices, Math.max(FIRST_CAPACITY, 2 * count));
        }
        slices[count++] = slice;
        sizeBytes += slice.lengthBytes();
    }

    boolean isEmpty() {
        return count == 0;
    }

    BufferSlice[] slices() {
        return slices;
    }

    int count() {
        return count;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    void clear() {
        Arrays.fill(slices, 0, count, null);
        count = 0;
        sizeBytes = 0;
    }
}
