package dev.seedlog.real.disk;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** File operations that differ between Windows and POSIX systems. */
public final class Platform {

    /** Whether this JVM runs on Windows. */
    public static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private static final int MAX_ATTEMPTS = 100;
    private static final long BACKOFF_NANOS = 10_000_000;

    /** An operation on files. */
    @FunctionalInterface
    public interface Operation<T> {
        T run() throws IOException;
    }

    private Platform() {
    }

    /**
     * Makes the changes to a directory's entries durable. Java cannot open a directory on Windows, so the flush is
     * skipped there, as in Kafka (KAFKA-13391). On all other systems, any failure is thrown.
     */
    public static void flushDirectory(Path directory) throws IOException {
        if (!IS_WINDOWS) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        } else if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
    }

    /** Renames a file or directory atomically, and replaces an existing file. */
    public static void rename(Path from, Path to) throws IOException {
        retryWhileInUse(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /**
     * Runs an operation. On Windows, retries for about a second while another program, such as a virus scanner, may
     * have the file open. On other systems, the first failure is thrown.
     */
    public static <T> T retryWhileInUse(Operation<T> operation) throws IOException {
        for (int attempt = 1;; attempt++) {
            try {
                return operation.run();
            } catch (FileSystemException e) {
                // A sharing violation has no exception class, and its message depends on the locale.
                boolean mayBeInUse = e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
                if (!IS_WINDOWS || !mayBeInUse || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(BACKOFF_NANOS);
            }
        }
    }

    /**
     * Makes an existing file or directory inaccessible to other users. On Windows, files that are later created in the
     * directory inherit this restriction.
     */
    public static void restrictToOwner(Path path) throws IOException {
        boolean isDirectory = Files.isDirectory(path);
        if (IS_WINDOWS) {
            AclEntry.Builder entry = AclEntry.newBuilder().setType(AclEntryType.ALLOW)
                    .setPrincipal(Files.getOwner(path)).setPermissions(AclEntryPermission.values());
            if (isDirectory) {
                entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
            }
            Files.setAttribute(path, "acl:acl", List.of(entry.build()));
        } else {
            Files.setPosixFilePermissions(path,
                    PosixFilePermissions.fromString(isDirectory ? "rwx------" : "rw-------"));
        }
    }

    /**
     * Replaces a file with an empty one that only its owner can read, before a secret is written to it. Restricting an
     * existing file would not lock out a user who has already opened it.
     */
    public static Path createPrivate(Path file) throws IOException {
        Files.deleteIfExists(file);
        if (!IS_WINDOWS) {
            return Files.createFile(file,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        restrictToOwner(Files.createFile(file));
        return file;
    }

    /** The path with {@code /} as the separator, which every system accepts and which needs no escaping in settings. */
    public static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }
}
