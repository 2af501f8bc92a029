package dev.seedlog.real.store;

import java.lang.ref.WeakReference;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Reuses the arrays of large reads. New ones would outlive a collection of the young heap, and cause full ones.
 *
 * <p>No budget counts the free arrays, so the collector may take them. Those in the old heap last until it is full.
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
