package dev.seedlog.real.store;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Reuses the arrays of large reads. New ones would outlive a collection of the young heap, and cause full ones. */
final class ReadArrays {
    private static final int MIN_BYTES = 256 * 1024;
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private final BlockingQueue<byte[]> free;

    ReadArrays(int maxFree) {
        free = new ArrayBlockingQueue<>(maxFree);
    }

    /** An array of at least this size; on any thread. */
    byte[] acquire(int sizeBytes) {
        if (!isReused(sizeBytes)) {
            return new byte[sizeBytes];
        }
        byte[] array = free.poll();
        return array != null && array.length >= sizeBytes ? array : new byte[Integer.highestOneBit(sizeBytes - 1) * 2];
    }

    void release(byte[] array) {
        if (isReused(array.length)) {
            free.offer(array);
        }
    }

    private static boolean isReused(int sizeBytes) {
        return sizeBytes >= MIN_BYTES && sizeBytes <= MAX_BYTES;
    }
}
