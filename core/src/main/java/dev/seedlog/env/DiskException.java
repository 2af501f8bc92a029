package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/** An I/O error. A failed write or flush takes the log directory offline and is never retried. */
public final class DiskException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kind of error. */
    public enum Kind {
        /** No such file or directory. */
        NOT_FOUND,
        /** The file or directory exists already. */
        ALREADY_EXISTS,
        /** Access is denied. */
        ACCESS_DENIED,
        /** The disk or the quota is full (ENOSPC, EDQUOT). */
        NO_SPACE,
        /** The process or the system has no file descriptor left (EMFILE, ENFILE). Nothing was changed. */
        TOO_MANY_OPEN_FILES,
        /** A read or write failed (EIO and all others). */
        IO_ERROR,
        /**
         * A flush failed. The written bytes may be readable for a while and then revert: the operating system marks
         * pages as clean even if it could not write them.
         */
        FLUSH_FAILED
    }

    private final Kind kind;
    private final String path;

    /** The message names the failed operation. */
    public DiskException(Kind kind, String path, String message, @Nullable Throwable cause) {
        super(message + ": " + path + " (" + kind + ")", cause);
        this.kind = kind;
        this.path = path;
    }

    /** The kind of error. */
    public Kind kind() {
        return kind;
    }

    /** The affected file or directory. */
    public String path() {
        return path;
    }
}
