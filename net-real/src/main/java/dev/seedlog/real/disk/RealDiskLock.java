package dev.seedlog.real.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DiskLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An operating system file lock, held for as long as the file is open.
 *
 * <p>POSIX releases a process's locks on a file when the process closes any descriptor for that file. Another node in
 * the same process must therefore not even open a locked file, so this class tracks which files are locked.
 */
final class RealDiskLock implements DiskLock, OpenFiles.Entry {

    private static final Logger LOG = LoggerFactory.getLogger(RealDiskLock.class);
    private static final Set<Path> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel channel;
    private final OpenFiles openFiles;

    private RealDiskLock(Path path, FileChannel channel, OpenFiles openFiles) {
        this.path = path;
        this.channel = channel;
        this.openFiles = openFiles;
        openFiles.add(this);
    }

    /**
     * Locks a file.
     *
     * @return null if it is locked already
     */
    static @Nullable RealDiskLock tryLock(Path file, OpenFiles openFiles, FileAccess access) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path path = requireNonNull(absolute.getParent()).toRealPath().resolve(absolute.getFileName());
        if (!HELD_BY_THIS_PROCESS.add(path)) {
            return null;
        }
        FileChannel channel = null;
        boolean locked = false;
        try {
            channel = access.open(path, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE));
            FileLock lock = channel.tryLock();
            locked = lock != null;
            return locked ? new RealDiskLock(path, channel, openFiles) : null;
        } finally {
            if (!locked) {
                HELD_BY_THIS_PROCESS.remove(path);
                if (channel != null) {
                    channel.close();
                }
            }
        }
    }

    @Override
    public void release() {
        closeNow();
    }

    @Override
    public void closeNow() {
        openFiles.remove(this);
        if (channel.isOpen()) {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.warn("Failed to close {}", path, e);
            }
            HELD_BY_THIS_PROCESS.remove(path);
        }
    }
}
