package dev.seedlog.env;

import dev.seedlog.base.BufferSlice;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file system with a page cache. Reads and writes take effect immediately, and written data survives a process crash.
 * Only flushed data survives a power failure. Paths are separated by {@code /} and may be absolute.
 *
 * <p>A power failure may also undo the creation, renaming or deletion of a file unless the parent directory has been
 * flushed. It may undo a truncation unless both the file and its directory have been flushed.
 *
 * <p>Open files remain usable after they are renamed, replaced or deleted, even on Windows ({@link WindowsHandles}).
 *
 * <p>Every method throws {@link DiskException} if the disk fails.
 */
public interface Disk {

    /** The number of files and sockets that the process may have open concurrently. */
    default int maxOpenFiles() {
        return Integer.MAX_VALUE;
    }

    /** Occupies a descriptor; null if the process has none left, or if this disk needs none. */
    default @Nullable SpareDescriptor tryHoldDescriptor() {
        return null;
    }

    /**
     * The absolute path in the operating system's notation, without {@code .} and redundant separators. Links and
     * {@code ..} are not resolved. By default, the working directory is the root.
     */
    default String absolutePath(String path) {
        return Arrays.stream(path.split("/")).filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    /** Opens a file. */
    DiskFile open(String path, OpenMode mode);

    /** The entries of a directory, sorted by name. */
    List<DirectoryEntry> list(String directory);

    /** Whether a file or directory exists. */
    boolean exists(String path);

    /** The wall clock time of a file's last write, in milliseconds since 1970. A rename does not change it. */
    long lastModifiedMs(String path);

    /** Sets a file's {@link #lastModifiedMs}. Does nothing if the file system does not allow that. */
    void setLastModifiedMs(String path, long epochMs);

    /** Creates a directory and its missing parents. */
    void createDirectories(String directory);

    /** Renames a file or directory. An existing file with the new name is replaced atomically. */
    void rename(String from, String to);

    /** Deletes a file or an empty directory. */
    void delete(String path);

    /** Flushes a directory: makes the earlier creations, renames and deletions in it durable. */
    void flushDirectory(String directory, DiskDone done);

    /** The free bytes on the directory's file system. */
    long usableBytes(String directory);

    /** The size of the directory's file system. */
    long totalBytes(String directory);

    /** An id of the directory's file system. Directories with the same id share their space. */
    String fileSystemId(String directory);

    /**
     * Identifies the host's current boot. As long as the id is unchanged, unflushed writes can still be read.
     *
     * @return an empty string if it is unknown
     */
    String bootId();

    /**
     * Locks a file against other processes, and creates it if necessary. The lock ends with the process.
     *
     * @return the lock, or null if another process has it
     */
    @Nullable DiskLock tryLock(String path);

    /**
     * Gives a directory its own I/O queue on all shards. Asynchronous operations on its files then never wait for
     * operations elsewhere. If isolated directories are nested, the innermost applies. Call before opening files there.
     */
    default void isolate(String directory) {
    }

    /** The number of unfinished and finished flushes, including background writes and renames. */
    record FlushCounts(long pending, long completed) {
        public static final FlushCounts NONE = new FlushCounts(0, 0);
    }

    /** Counts the flushes of all shards in an {@linkplain #isolate isolated} directory. Never blocks on the disk. */
    default FlushCounts flushCounts(String directory) {
        return FlushCounts.NONE;
    }

    /** Whether a path is the given directory or lies below it. */
    static boolean isWithin(String path, String directory) {
        return path.startsWith(directory)
                && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
    }

    /**
     * Deletes a file if it exists, creates it with the given content and flushes it, all without blocking the event
     * loop. The default implementation is for disks that never block, and may throw instead of calling {@code done}.
     */
    default void writeInBackground(String path, byte[] content, DiskDone done) {
        if (exists(path)) {
            delete(path);
        }
        DiskFile file = open(path, OpenMode.CREATE_NEW);
        try {
            file.write(0, new BufferSlice[] {BufferSlice.of(content)}, 1);
            file.flush((generation, end, failure) -> done.onDone(failure));
        } finally {
            file.close();
        }
    }

    /** Like {@link #rename}, without blocking the event loop. The default is for disks that never block. */
    default void renameInBackground(String from, String to, DiskDone done) {
        rename(from, to);
        done.onDone(null);
    }
}
