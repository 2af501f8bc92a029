package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.HookedFiles;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.Channel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Tracks the files used by one incarnation of a simulated process. When the process terminates, its file locks are
 * released, and data that is still buffered in memory is not written.
 */
final class ProcessFiles implements HookedFiles {

    private final Directories directories;
    private final String machine;
    private final List<Channel> lockedChannels = new ArrayList<>();
    private final List<FileDescriptor> descriptors = new ArrayList<>();
    private final List<AutoCloseable> databases = new ArrayList<>();
    private final Deque<File> deletedOnExit = new ArrayDeque<>();

    ProcessFiles(Directories directories, String machine) {
        this.directories = directories;
        this.machine = machine;
    }

    @Override
    public Path directory() {
        return directories.create(machine);
    }

    @Override
    public boolean contains(Path file) {
        return file.toAbsolutePath().normalize().startsWith(directories.of(machine));
    }

    @Override
    public void deleteOnExit(File file) {
        deletedOnExit.push(file);
    }

    @Override
    public void closeAtEnd(FileDescriptor descriptor) {
        descriptors.removeIf(earlier -> !earlier.valid());
        descriptors.add(descriptor);
    }

    @Override
    public void onLock(FileLock lock) {
        lockedChannels.removeIf(channel -> !channel.isOpen() || channel == lock.acquiredBy());
        lockedChannels.add(lock.acquiredBy());
    }

    @Override
    public void onRocksDbOpened(AutoCloseable database) {
        databases.add(database);
    }

    @Override
    public boolean isReleased(Object database) {
        return directories.releasedDatabases().contains(database);
    }

    @Override
    public DirectoryStream<Path> sorted(DirectoryStream<Path> entries) {
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return StreamSupport.stream(entries.spliterator(), false).sorted().iterator();
            }

            @Override
            public void close() throws IOException {
                entries.close();
            }
        };
    }

    /** The process has run its shutdown hooks. */
    void onExit() {
        deletedOnExit.forEach(File::delete);
    }

    /** Called when no thread of the process runs anymore. */
    void release() {
        directories.releasedDatabases().addAll(databases);
        try {
            for (Channel channel : lockedChannels) {
                channel.close();
            }
            for (FileDescriptor descriptor : descriptors) {
                new FileInputStream(descriptor).close();
            }
            for (AutoCloseable database : databases) {
                if ((Boolean) call(database, "isOwningHandle")) {
                    discardMemtables(database);
                    database.close();
                }
            }
        } catch (Exception e) {
            throw new IllegalStateException("failed to release the files of process " + machine, e);
        }
    }

    /** RocksDB flushes when it is closed. That would save the writes that a crash loses. */
    private static void discardMemtables(Object database) throws ReflectiveOperationException {
        Class<?> type = Class.forName("org.rocksdb.MutableDBOptions", true, database.getClass().getClassLoader());
        Object builder = type.getMethod("parse", String.class).invoke(null, "avoid_flush_during_shutdown=true");
        database.getClass().getMethod("setDBOptions", type).invoke(database, call(builder, "build"));
        // This waits for flushes in progress, whose outcome would otherwise depend on real time.
        call(database, "pauseBackgroundWork");
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
