package dev.seedlog.real.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ReadArraysTest {

    private static final int READ_BYTES = 1 << 20;

    private final ReadArrays arrays = new ReadArrays(2);

    @Test
    void aFreeArrayIsReused() {
        byte[] array = arrays.acquire(READ_BYTES);
        arrays.release(array);
        assertSame(array, arrays.acquire(READ_BYTES - 1));
    }

    @Test
    void aFreeArrayDoesNotSurviveAFullCollection() {
        WeakReference<byte[]> released = finishRead();
        System.gc();
        assertNull(released.get());
        assertEquals(READ_BYTES, arrays.acquire(READ_BYTES).length);
    }

    private WeakReference<byte[]> finishRead() {
        byte[] array = arrays.acquire(READ_BYTES);
        arrays.release(array);
        return new WeakReference<>(array);
    }
}
