package dev.seedlog.simjvm.hook;

import java.io.File;
import java.io.FileDescriptor;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;

/**
 * The interface through which hooks (the simulator's interceptors for JDK methods) access a simulated process's files.
 */
public interface HookedFiles {

    /** The directory of the process's host, which is created if necessary. */
    Path directory();

    /** Whether a file is in that directory. */
    boolean contains(Path file);

    void deleteOnExit(File file);

    /** Closes the descriptor when the process ends. */
    void closeAtEnd(FileDescriptor descriptor);

    void onLock(FileLock lock);

    void onRocksDbOpened(AutoCloseable database);

    /** Whether the end of any process of the run has closed this RocksDB. */
    boolean isReleased(Object database);

    /** The same entries in the order of their names. */
    DirectoryStream<Path> sorted(DirectoryStream<Path> entries);
}
