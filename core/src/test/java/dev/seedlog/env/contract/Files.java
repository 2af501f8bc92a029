package dev.seedlog.env.contract;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.DiskFile;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads and writes files in tests. */
public final class Files {

    private Files() {
    }

    /** Writes at the end of a file. */
    public static void append(DiskFile file, byte[] bytes) {
        write(file, file.size(), bytes);
    }

    /** Writes at a position. */
    public static void write(DiskFile file, long position, byte[] bytes) {
        file.write(position, new BufferSlice[] {BufferSlice.of(bytes)}, 1);
    }

    public static byte[] content(DiskFile file) {
        return read(file, 0, (int) file.size());
    }

    /** Reads a range, or less at the end of the file. */
    public static byte[] read(DiskFile file, long position, int length) {
        byte[] bytes = new byte[length];
        int count = file.read(position, new UnsafeBuffer(bytes), 0, length);
        return Arrays.copyOf(bytes, count);
    }
}
