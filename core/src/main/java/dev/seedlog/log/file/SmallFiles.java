package dev.seedlog.log.file;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Utilities for files, such as checkpoints, that are small enough to be read or written in a single operation. */
public final class SmallFiles {

    /** The largest size of a small file. Checkpoints, markers and snapshots are far smaller. */
    static final int MAX_BYTES = 256 * 1024 * 1024;

    private SmallFiles() {
    }

    /** Reads a file of up to {@link #MAX_BYTES}; see {@link #read(Disk, String, int)}. */
    public static byte @Nullable [] read(Disk disk, String path) {
        return read(disk, path, MAX_BYTES);
    }

    /**
     * Reads a file; null if it does not exist.
     *
     * @throws CorruptFileException if it is larger than {@code maxBytes}
     */
    public static byte @Nullable [] read(Disk disk, String path, int maxBytes) {
        DiskFile file;
        try {
            file = disk.open(path, OpenMode.READ);
        } catch (DiskException e) {
            if (e.kind() == DiskException.Kind.NOT_FOUND) {
                return null;
            }
            throw e;
        }
        try {
            long size = file.size();
            if (size > maxBytes) {
                throw new CorruptFileException(path, size + " bytes exceed the size limit");
            }
            byte[] bytes = new byte[(int) size];
            int read = size == 0 ? 0 : new BadSectors().read(disk, file, 0, new UnsafeBuffer(bytes), 0, bytes.length);
            if (read != bytes.length) {
                throw new DiskException(DiskException.Kind.IO_ERROR, path, "read " + read + " of " + size + " bytes",
                        null);
            }
            return bytes;
        } finally {
            file.close();
        }
    }

    /** Writes a new temporary file. It stays open, so that it can be flushed. */
    static DiskFile writeTemporary(Disk disk, String path, byte[] bytes) {
        DiskFile file = recreate(disk, path + LogFileNames.TEMPORARY);
        try {
            if (bytes.length > 0) {
                file.write(0, new BufferSlice[] {BufferSlice.of(bytes)}, 1);
            }
            return file;
        } catch (DiskException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Creates an empty file. A file left over from a crash is deleted rather than truncated, because until the
     * directory is flushed, a power failure could make the truncated bytes reappear after the new content.
     */
    public static DiskFile recreate(Disk disk, String path) {
        DiskFile file = disk.open(path, OpenMode.CREATE);
        if (file.size() == 0) {
            return file;
        }
        file.close();
        disk.delete(path);
        return disk.open(path, OpenMode.CREATE_NEW);
    }

    /** Truncates a file to zero bytes, if it exists. */
    public static void emptyIfExists(Disk disk, String path) {
        try {
            DiskFile file = disk.open(path, OpenMode.READ_WRITE);
            try {
                file.truncate(0);
            } finally {
                file.close();
            }
        } catch (DiskException e) {
            if (e.kind() != DiskException.Kind.NOT_FOUND) {
                throw e;
            }
        }
    }

    public static void deleteIfExists(Disk disk, String path) {
        if (!disk.exists(path)) {
            return;
        }
        try {
            disk.delete(path);
        } catch (DiskException e) {
            if (e.kind() != DiskException.Kind.NOT_FOUND) {
                throw e;
            }
        }
    }
}
