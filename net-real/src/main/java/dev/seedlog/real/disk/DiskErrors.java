package dev.seedlog.real.disk;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskException.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Converts JDK exceptions to disk errors. */
public final class DiskErrors {

    private DiskErrors() {
    }

    public static DiskException of(String path, String tried, IOException failure) {
        return new DiskException(kindOf(failure), path, tried + " failed (" + reasonOf(failure) + ")", failure);
    }

    /** The error of a failed flush. That of a directory needs a descriptor first. */
    static DiskException ofFlush(String path, IOException failure) {
        Kind kind = kindOf(failure) == Kind.TOO_MANY_OPEN_FILES ? Kind.TOO_MANY_OPEN_FILES : Kind.FLUSH_FAILED;
        return new DiskException(kind, path, "flushing failed (" + reasonOf(failure) + ")", failure);
    }

    /**
     * The error of a failed write. The system's messages depend on the locale, so a full disk is detected by its free
     * space.
     */
    public static DiskException ofWrite(String path, int sizeBytes, IOException failure) {
        Kind kind = kindOf(failure);
        if (kind == Kind.IO_ERROR && new File(path).getUsableSpace() < sizeBytes) {
            kind = Kind.NO_SPACE;
        }
        String tried = "writing " + sizeBytes + " bytes failed (" + reasonOf(failure) + ")";
        return new DiskException(kind, path, tried, failure);
    }

    /** Whether a transfer has failed at the disk (EIO), and not at its socket. Only the message shows that. */
    public static boolean isOfDevice(IOException failure) {
        return reasonOf(failure).matches(".*(Input/output|I/O) error.*");
    }

    private static Kind kindOf(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return Kind.NOT_FOUND;
        }
        if (failure instanceof FileAlreadyExistsException) {
            return Kind.ALREADY_EXISTS;
        }
        if (failure instanceof AccessDeniedException) {
            return Kind.ACCESS_DENIED;
        }
        String reason = reasonOf(failure);
        if (reason.contains("Too many open files") || reason.contains("No file descriptors available")) {
            return Kind.TOO_MANY_OPEN_FILES;
        }
        if (reason.contains("No space left") || reason.contains("quota exceeded")) {
            return Kind.NO_SPACE;
        }
        if (reason.contains("Permission denied") || reason.contains("Read-only file system")
                || reason.contains("Operation not permitted")) {
            return Kind.ACCESS_DENIED;
        }
        return Kind.IO_ERROR;
    }

    private static String reasonOf(IOException failure) {
        String reason = failure instanceof FileSystemException ? ((FileSystemException) failure).getReason() : null;
        if (reason == null && !(failure instanceof FileSystemException)) {
            reason = failure.getMessage();
        }
        return reason == null ? failure.getClass().getSimpleName() : reason;
    }
}
