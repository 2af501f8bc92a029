package dev.seedlog.real.store;

import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Manages the directories and locks of a {@link DirectoryStore}, which other processes may modify concurrently. A
 * directory exists only while it contains files. Files that are not objects have a {@code ~} in their name, a character
 * that never occurs in object keys.
 */
final class StoreFiles {
    /** Separates the name of an object from the suffix of a file that belongs to it. */
    static final char MARK = '~';

    private static final int MAX_ATTEMPTS = 100;
    private static final long POLL_NANOS = 1_000_000;

    private final Path root;
    private final Path marker;
    private final FileAccess access;
    private volatile boolean hasSeenMarker;

    /** An action on files. */
    interface Action {
        void run() throws IOException;
    }

    StoreFiles(Path root, FileAccess access) {
        this.root = root;
        this.marker = root.resolve(MARK + "store");
        this.access = access;
    }

    /** A file that belongs to an object. */
    static Path companion(Path object, String suffix) {
        return object.resolveSibling(object.getFileName().toString() + MARK + suffix);
    }

    /** Whether a writer of the object is at work, or was killed. */
    static boolean isLocked(Path object) {
        return Files.exists(companion(object, "lock"));
    }

    /**
     * Rejects a store that has vanished, such as an unmounted one, which would otherwise look empty. The first write
     * leaves a marker in the root. Only a process that has seen this marker can miss it.
     */
    void checkRoot() {
        if (Files.exists(marker)) {
            hasSeenMarker = true;
        } else if (hasSeenMarker) {
            throw new StoreException(StoreError.Kind.REJECTED, marker + " has vanished; is the directory mounted?");
        } else if (Files.isRegularFile(root)) {
            throw new StoreException(StoreError.Kind.REJECTED, root + " is not a directory");
        }
    }

    /** Opens a file for writing. It is created with its folders if it is missing. */
    FileChannel create(Path file) throws IOException {
        createRoot();
        for (int attempt = 1;; attempt++) {
            try {
                return Platform.retryWhileInUse(() -> {
                    access.createDirectories(folderOf(file));
                    return openOrCreate(file);
                });
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                // Another writer has removed an empty folder meanwhile.
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private FileChannel openOrCreate(Path file) throws IOException {
        return access.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    private synchronized void createRoot() throws IOException {
        checkRoot();
        if (hasSeenMarker) {
            return;
        }
        Path existing = root;
        while (!Files.exists(existing)) {
            existing = folderOf(existing);
        }
        access.createDirectories(root);
        openOrCreate(marker).close();
        flushFolders(marker, existing);
        hasSeenMarker = true;
    }

    /** Runs an action while no other thread or process writes the object. Folders that are left empty are removed. */
    void withLock(Path object, Action action) throws IOException {
        Path lock = companion(object, "lock");
        createRoot();
        // A file lock belongs to a process, and closing any channel of the file releases it. The interned name is the
        // same monitor for all nodes of this JVM.
        synchronized (root.toRealPath().resolve(root.relativize(lock)).toString().intern()) {
            try {
                boolean hasRun = false;
                while (!hasRun) {
                    hasRun = tryWithLock(lock, action);
                }
            } finally {
                removeEmptyFolders(lock);
            }
        }
    }

    /** Returns false if the previous owner of the lock has deleted its file meanwhile. */
    private boolean tryWithLock(Path lock, Action action) throws IOException {
        try (FileChannel locked = create(lock)) {
            awaitLock(locked);
            try (FileChannel current = create(lock)) {
                if (!isLockedByThisJvm(current)) {
                    return false;
                }
                try {
                    action.run();
                } finally {
                    Files.deleteIfExists(lock);
                }
                return true;
            }
        }
    }

    /** Polls, because the kernel reports a deadlock if threads of two processes wait for each other's locks. */
    private static void awaitLock(FileChannel channel) throws IOException {
        while (channel.tryLock() == null) {
            LockSupport.parkNanos(POLL_NANOS);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("another process has the lock");
            }
        }
    }

    /** Java cannot tell which file a channel has open, except by this exception. */
    private static boolean isLockedByThisJvm(FileChannel channel) throws IOException {
        try {
            channel.tryLock();
            return false;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    /** Makes the name of a file durable. Each of its folders may be new, also if another process has created it. */
    void flushFolders(Path file) {
        flushFolders(file, root);
    }

    private static void flushFolders(Path file, Path top) {
        for (Path folder = file.getParent(); folder != null && folder.startsWith(top); folder = folder.getParent()) {
            try {
                Platform.flushDirectory(folder);
            } catch (IOException e) {
                // The change is visible already, so not even a full disk may be reported as REJECTED.
                throw new StoreException(StoreError.Kind.UNAVAILABLE, "flushing " + folder + " failed: " + e);
            }
        }
    }

    /** Removes the folders of a deleted file, as far as they are empty. */
    void removeEmptyFolders(Path file) {
        Path folder = folderOf(file);
        while (!folder.equals(root) && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && folder.toFile().delete()) {
            folder = folderOf(folder);
        }
    }

    private Path folderOf(Path file) {
        Path folder = file.getParent();
        return folder == null ? root : folder;
    }
}
