package dev.seedlog.env;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;

/** An open file. Every method throws {@link DiskException} if the disk fails. */
public interface DiskFile extends ReadableFile {

    /** The path at which the file was opened. A rename does not change it. */
    String path();

    /** The current size. */
    long size();

    /**
     * Writes several byte ranges consecutively, in one system call where possible. If it throws, a part may have been
     * written: the caller truncates the file or takes the directory offline.
     */
    void write(long position, BufferSlice[] parts, int count);

    /** Truncates the file to {@code size} and starts a new truncation generation. */
    void truncate(long size);

    /** The number of truncations since the file was opened. */
    long truncationGeneration();

    /** Flushes the written bytes. The result arrives in a later event loop iteration. */
    void flush(FlushDone done);

    /**
     * A reference-counted range of the file. The caller holds the first reference.
     *
     * @throws IllegalArgumentException if the range exceeds the file
     */
    FileRegion region(long position, int length);

    /** Loads a region into the page cache on another thread. The result arrives in a later event loop iteration. */
    default void prefetch(FileRegion region, DiskDone done) {
        prefetch(region, () -> {}, done);
    }

    /**
     * Like {@link #prefetch(FileRegion, DiskDone)}, and then runs a task on the same thread, even if loading failed.
     *
     * @param inspection may read the region, must not throw, and must not touch the shard's state. What it writes is
     *     visible to {@code done}
     */
    void prefetch(FileRegion region, Runnable inspection, DiskDone done);

    /**
    * Whether a region could not be read, prefetched or sent because of the disk, since the last call. A failed
    * transfer only closes its connection, which may belong to another shard.
    */
    boolean takeRegionFailure();

    /** Whether a region, a flush or a prefetch keeps the descriptor open. It may be called after {@link #close}. */
    boolean isHeld();

    /** Closes the file when all its regions are released. This does not flush. */
    void close();
}
