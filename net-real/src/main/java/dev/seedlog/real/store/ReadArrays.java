package dev.seedlog.real.store;

import java.lang.ref.WeakReference;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Pools the byte arrays for large object store reads. Newly allocated arrays would survive young-generation garbage
 * collections and cause full collections.
 *
 * <p>Free arrays do not count against any memory budget, so they are weakly referenced and may be collected. Arrays in
 * the old generation remain available until that generation fills up.
 */
final class ReadArrays {
    private static final int MIN_BYTES = 256 * 1024;
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private final BlockingQueue<WeakReference<byte[]>> free;

    ReadArrays(int maxFree) {
        free = new ArrayBlockingQueue<>(maxFree);
    }

    /** An array of at least this size; on any thread. */
    byte[] acquire(int sizeBytes) {
        if (!isReused(sizeBytes)) {
            return new byte[sizeBytes];
        }
        for (WeakReference<byte[]> next = free.poll(); next != null; next = free.poll()) {
            byte[] array = next.get();
            if (array != null && array.length >= sizeBytes) {
                return array;
            }
        }
        return new byte[Integer.highestOneBit(sizeBytes - 1) * 2];
    }

    void release(byte[] array) {
        if (isReused(array.length)) {
            free.offer(new WeakReference<>(array));
        }
    }

    private static boolean isReused(int sizeBytes) {
        return sizeBytes >= MIN_BYTES && sizeBytes <= MAX_BYTES;
    }
}
