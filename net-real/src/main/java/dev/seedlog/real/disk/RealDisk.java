package dev.seedlog.real.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskException.Kind;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.DiskLock;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.SpareDescriptor;
import dev.seedlog.real.base.NioViews;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Gives one shard (event loop) access to the real file system. */
public final class RealDisk implements Disk {

    private final DiskLanes lanes;
    private final DiskTasks tasks;
    private final OpenFiles openFiles;
    private final FileAccess access;
    private final NioViews views = new NioViews();
    /** The pending flush of each directory. */
    private final Map<String, DirectoryFlush> directoryFlushes = new HashMap<>();

    public RealDisk(DiskLanes lanes, DiskTasks tasks, OpenFiles openFiles, FileAccess access) {
        this.lanes = lanes;
        this.tasks = tasks;
        this.openFiles = openFiles;
        this.access = access;
    }

    @Override
    public int maxOpenFiles() {
        return DescriptorLimit.VALUE;
    }

    @Override
    public @Nullable SpareDescriptor tryHoldDescriptor() {
        try {
            // Unlike a file, an unconnected socket needs no path and keeps no volume mounted.
            SocketChannel socket = SocketChannel.open();
            OpenFiles.Entry entry = () -> CloseHelper.quietClose(socket);
            openFiles.add(entry);
            return () -> {
                openFiles.remove(entry);
                entry.closeNow();
            };
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public DiskFile open(String path, OpenMode mode) {
        Path at = pathOf(path);
        // For writing, the operating system returns the error.
        if (mode == OpenMode.READ && Files.isDirectory(at)) {
            throw new DiskException(Kind.IO_ERROR, path, "opening failed, it is a directory", null);
        }
        try {
            return opened(path, access.open(at, optionsOf(mode)));
        } catch (IOException e) {
            throw DiskErrors.of(path, "opening", e);
        }
    }

    /** The file of an open channel. */
    DiskFile opened(String path, FileChannel channel) {
        return new RealDiskFile(new SharedFile(path, channel, openFiles), tasks, lanes.assign(), views);
    }

    private static Set<OpenOption> optionsOf(OpenMode mode) {
        return switch (mode) {
            case READ -> Set.of(StandardOpenOption.READ);
            case READ_WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
            case CREATE_NEW -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        };
    }

    @Override
    public List<DirectoryEntry> list(String directory) {
        List<DirectoryEntry> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(pathOf(directory))) {
            for (Path entry : stream) {
                entries.add(new DirectoryEntry(entry.getFileName().toString(), Files.isDirectory(entry)));
            }
        } catch (DirectoryIteratorException e) {
            throw DiskErrors.of(directory, "listing", requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw DiskErrors.of(directory, "listing", e);
        }
        entries.sort(Comparator.comparing(DirectoryEntry::name));
        return entries;
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(pathOf(path));
    }

    @Override
    public void createDirectories(String directory) {
        try {
            access.createDirectories(pathOf(directory));
        } catch (IOException e) {
            throw DiskErrors.of(directory, "creating the directory", e);
        }
    }

    @Override
    public void rename(String from, String to) {
        try {
            Files.move(pathOf(from), pathOf(to), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw DiskErrors.of(from, "renaming to " + to, e);
        }
    }

    @Override
    public void delete(String path) {
        try {
            lanes.unlinks().delete(pathOf(path));
        } catch (IOException e) {
            throw DiskErrors.of(path, "deleting", e);
        }
    }

    @Override
    public void flushDirectory(String directory, DiskDone done) {
        DirectoryFlush under = directoryFlushes.get(directory);
        if (under == null || !under.join(done)) {
            DirectoryFlush flush = new DirectoryFlush(pathOf(directory), directory, done);
            directoryFlushes.put(directory, flush);
            tasks.flush(lanes.assign(directory), () -> {
                DiskException failure = flush.run();
                tasks.completed(() -> {
                    directoryFlushes.remove(directory, flush);
                    flush.complete(failure);
                });
            });
        }
    }

    @Override
    public String workingDirectory() {
        return Path.of("").toAbsolutePath().toString();
    }

    @Override
    public long usableBytes(String directory) {
        return space(directory, File::getUsableSpace);
    }

    @Override
    public long totalBytes(String directory) {
        return space(directory, File::getTotalSpace);
    }

    /** The number of the device. A platform without such numbers has drives, which the roots of paths name. */
    @Override
    public String fileSystemId(String directory) {
        Path path = pathOf(directory).toAbsolutePath();
        try {
            return String.valueOf(Files.getAttribute(path, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return String.valueOf(path.getRoot());
        }
    }

    private long space(String directory, ToLongFunction<File> kind) {
        File at = pathOf(directory).toFile();
        long bytes = kind.applyAsLong(at);
        if (bytes == 0 && !at.exists()) {
            throw new DiskException(Kind.NOT_FOUND, directory, "reading the file system's size failed", null);
        }
        // Overflow for a file system of more than 2^63 bytes.
        return bytes < 0 ? Long.MAX_VALUE : bytes;
    }

    @Override
    public String bootId() {
        return BootId.OF_THIS_MACHINE;
    }

    @Override
    public @Nullable DiskLock tryLock(String path) {
        try {
            return RealDiskLock.tryLock(pathOf(path), openFiles, access);
        } catch (IOException e) {
            throw DiskErrors.of(path, "locking", e);
        }
    }

    private static Path pathOf(String path) {
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw new DiskException(Kind.IO_ERROR, path, "invalid path", e);
        }
    }
}
