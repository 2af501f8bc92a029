package dev.seedlog.log.file;

/**
 * Thrown when a log directory is offline because a write, read or flush failed. Clients get KAFKA_STORAGE_ERROR. Only a
 * restart of the node brings the directory back.
 */
public final class LogDirectoryOffline extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    public LogDirectoryOffline(String directory, String reason, Throwable cause) {
        super("log directory " + directory + " is offline: " + reason, cause);
        this.reason = reason;
    }

    /** The operation that failed. */
    public String reason() {
        return reason;
    }
}
