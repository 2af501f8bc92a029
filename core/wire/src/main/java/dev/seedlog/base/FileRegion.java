package dev.seedlog.base;

import org.agrona.MutableDirectBuffer;

/**
 * A reference-counted byte range of a file, used for zero-copy transfer in Fetch responses. The file stays open until
 * the last reference is released, even if the file is deleted.
 */
public interface FileRegion {

    int sizeBytes();

    /** Whether the file was not truncated since the region was created. Otherwise its bytes must not be used. */
    boolean valid();

    /**
     * Copies bytes out of the region. A failed read throws the disk's {@code DiskException}.
     *
     * @return the number of bytes; less than {@code length} only if the region is no longer valid
     */
    int read(int from, MutableDirectBuffer target, int offset, int length);

    /** A part of this region, with a reference of its own. It is valid as long as this region would be. */
    FileRegion slice(int from, int lengthBytes);

    /** Adds a reference. */
    void retain();

    /** Releases a reference. */
    void release();
}
