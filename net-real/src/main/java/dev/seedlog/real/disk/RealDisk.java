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
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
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

    private final DiskQueues queues;
    private final DiskTasks tasks;
    private final OpenFiles openFiles;
    private final FileAccess access;
    private final @Nullable WindowsFiles windows;
    private final NioViews views = new NioViews();
    /** The pending flush of each directory. */
    private final Map<String, DirectoryFlush> directoryFlushes = new HashMap<>();

    public RealDisk(DiskQueues queues, DiskTasks tasks, OpenFiles openFiles, FileAccess access) {
        this.queues = queues;
        this.tasks = tasks;
        this.openFiles = openFiles;
        this.access = access;
        this.windows = openFiles.windows();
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
        FileInUse.begin(path);
        try {
            return opened(path, openChannel(at, mode));
        } catch (IOException e) {
            throw DiskErrors.of(path, "opening", e);
        } finally {
            FileInUse.end();
        }
    }

    private FileChannel openChannel(Path file, OpenMode mode) throws IOException {
        return windows == null ? access.open(file, optionsOf(mode)) : windows.open(file, optionsOf(mode), access);
    }

    /** The file of an open channel. */
    DiskFile opened(String path, FileChannel channel) {
        return new RealDiskFile(new SharedFile(path, channel, openFiles), tasks, queues.of(path).assign(), views);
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
        FileInUse.begin(directory);
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(pathOf(directory))) {
            for (Path entry : stream) {
                entries.add(new DirectoryEntry(entry.getFileName().toString(), Files.isDirectory(entry)));
            }
        } catch (DirectoryIteratorException e) {
            throw DiskErrors.of(directory, "listing", requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw DiskErrors.of(directory, "listing", e);
        } finally {
            FileInUse.end();
        }
        entries.sort(Comparator.comparing(DirectoryEntry::name));
        return entries;
    }

    @Override
    public boolean exists(String path) {
        Path at = pathOf(path);
        FileInUse.begin(path);
        boolean exists = Files.exists(at);
        FileInUse.end();
        return exists;
    }

    @Override
    public long lastModifiedMs(String path) {
        FileInUse.begin(path);
        try {
            return Files.getLastModifiedTime(pathOf(path)).toMillis();
        } catch (IOException e) {
            throw DiskErrors.of(path, "reading the modification time", e);
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public void setLastModifiedMs(String path, long epochMs) {
        FileInUse.begin(path);
        try {
            Files.setLastModifiedTime(pathOf(path), FileTime.fromMillis(epochMs));
        } catch (IOException e) {
            // Some network file systems reject this. The file then keeps the time of its last write.
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public void createDirectories(String directory) {
        FileInUse.begin(directory);
        try {
            access.createDirectories(pathOf(directory));
        } catch (IOException e) {
            throw DiskErrors.of(directory, "creating the directory", e);
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public void rename(String from, String to) {
        FileInUse.begin(from);
        try {
            if (windows == null) {
                Platform.rename(pathOf(from), pathOf(to));
            } else {
                windows.rename(pathOf(from), pathOf(to));
            }
        } catch (IOException e) {
            throw DiskErrors.of(from, "renaming to " + to, e);
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public void delete(String path) {
        FileInUse.begin(path);
        try {
            if (windows == null) {
                queues.of(path).unlinks().delete(pathOf(path));
            } else {
                windows.delete(pathOf(path));
            }
        } catch (IOException e) {
            throw DiskErrors.of(path, "deleting", e);
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public void flushDirectory(String directory, DiskDone done) {
        DirectoryFlush under = directoryFlushes.get(directory);
        if (under == null || !under.join(done)) {
            DirectoryFlush flush = new DirectoryFlush(pathOf(directory), directory, done);
            directoryFlushes.put(directory, flush);
            tasks.submit(queues.of(directory).flushesOf(directory), () -> {
                DiskException failure = flush.run();
                tasks.completed(() -> {
                    directoryFlushes.remove(directory, flush);
                    flush.complete(failure);
                });
            });
        }
    }

    @Override
    public void isolate(String directory) {
        queues.isolate(directory);
    }

    @Override
    public FlushCounts flushCounts(String directory) {
        return queues.of(directory).flushCounts();
    }

    @Override
    public void writeInBackground(String path, byte[] content, DiskDone done) {
        inBackground(path, () -> writeAndFlush(path, content), done);
    }

    private void writeAndFlush(String path, byte[] content) {
        if (exists(path)) {
            delete(path);
        }
        try (FileChannel channel = openChannel(pathOf(path), OpenMode.CREATE_NEW)) {
            for (ByteBuffer bytes = ByteBuffer.wrap(content); bytes.hasRemaining();) {
                channel.write(bytes);
            }
            try {
                channel.force(false);
            } catch (IOException e) {
                throw DiskErrors.ofFlush(path, e);
            }
        } catch (IOException e) {
            throw DiskErrors.ofWrite(path, content.length, e);
        }
    }

    @Override
    public void renameInBackground(String from, String to, DiskDone done) {
        inBackground(from, () -> rename(from, to), done);
    }

    private void inBackground(String path, Runnable operation, DiskDone done) {
        tasks.submit(queues.of(path).flushesOf(path), () -> {
            try {
                operation.run();
                tasks.completed(() -> done.onDone(null));
            } catch (DiskException e) {
                tasks.completed(() -> done.onDone(e));
            }
        });
    }

    @Override
    public String absolutePath(String path) {
        // Unlike Path, File accepts invalid names, which a client may send.
        String absolute = new File(path).getAbsolutePath();
        return Platform.IS_WINDOWS ? absolute.replaceAll("\\\\\\.(?=\\\\|$)", "") : Disk.super.absolutePath(absolute);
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
        FileInUse.begin(directory);
        try {
            return String.valueOf(Files.getAttribute(path, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return String.valueOf(path.getRoot());
        } finally {
            FileInUse.end();
        }
    }

    private long space(String directory, ToLongFunction<File> kind) {
        File at = pathOf(directory).toFile();
        FileInUse.begin(directory);
        long bytes = kind.applyAsLong(at);
        FileInUse.end();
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
