package dev.seedlog.env;

import org.agrona.MutableDirectBuffer;

/** Positional reads of a file. */
@FunctionalInterface
public interface ReadableFile {

    /**
     * Reads bytes.
     *
     * @return the number of bytes: less than {@code length} only at the end of the file, and 0 after it
     * @throws DiskException if the disk fails
     */
    int read(long position, MutableDirectBuffer target, int offset, int length);
}
