package dev.seedlog.record;

import java.util.Arrays;

/** A reusable scratch byte array that grows as needed and is released if it has become too large. */
final class ScratchArray {

    private static final int SMALLEST_BYTES = 4_096;

    private byte[] bytes = {};

    /** Returns the array, with a capacity of at least {@code lengthBytes}. The contents may be lost. */
    byte[] atLeast(int lengthBytes) {
        if (bytes.length < lengthBytes) {
            bytes = new byte[Math.max(SMALLEST_BYTES, lengthBytes)];
        }
        return bytes;
    }

    /**
     * Returns the array, with a capacity of at least {@code lengthBytes}, preserving the contents. The capacity grows
     * by doubling, up to {@code limitBytes}.
     */
    byte[] grow(int lengthBytes, int limitBytes) {
        if (bytes.length < lengthBytes) {
            long doubled = Math.min(limitBytes, 2L * bytes.length);
            bytes = Arrays.copyOf(bytes, (int) Math.max(Math.max(doubled, SMALLEST_BYTES), lengthBytes));
        }
        return bytes;
    }

    /** The current array. */
    byte[] bytes() {
        return bytes;
    }

    /** Releases an array that is larger than this. */
    void trim(int keptBytes) {
        if (bytes.length > keptBytes) {
            bytes = new byte[0];
        }
    }
}
