package dev.seedlog.log.file;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DiskException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a log directory is online, from the point of view of one shard. The first disk failure takes the
 * directory offline until the node restarts. The listener is called once and is responsible for notifying the other
 * shards.
 */
public final class DirectoryHealth {

    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryHealth.class);

    private final String directory;
    private final Consumer<LogDirectoryOffline> onOffline;
    private final Consumer<LogDirectoryOffline> onFlushFailed;
    private @Nullable LogDirectoryOffline offline;
    private boolean flushFailed;

    /** Creates the state of an online directory. {@code onOffline} is called when it goes offline. */
    public DirectoryHealth(String directory, Consumer<LogDirectoryOffline> onOffline) {
        this(directory, onOffline, reason -> {});
    }

    /**
     * Creates the state of an online directory.
     *
     * @param onOffline called when the directory goes offline
     * @param onFlushFailed called for the first failed flush, which may be before or after {@code onOffline}
     */
    public DirectoryHealth(String directory, Consumer<LogDirectoryOffline> onOffline,
            Consumer<LogDirectoryOffline> onFlushFailed) {
        this.directory = directory;
        this.onOffline = onOffline;
        this.onFlushFailed = onFlushFailed;
    }

    /** The directory's path. */
    public String directory() {
        return directory;
    }

    public boolean isOnline() {
        return offline == null;
    }

    /** The reason the directory is offline, or null if it is online. */
    public @Nullable LogDirectoryOffline reason() {
        return offline;
    }

    /**
     * Checks that the directory is online.
     *
     * @throws LogDirectoryOffline if it is not
     */
    public void check() {
        if (offline != null) {
            throw new LogDirectoryOffline(directory, offline.reason(), offline);
        }
    }

    /** Takes the directory offline after a failed disk operation. Returns the exception to throw. */
    public LogDirectoryOffline fail(String what, DiskException cause) {
        return goOffline(what + " failed: " + cause.getMessage(), cause);
    }

    /** Takes the directory offline, unless it is offline already. Returns the exception to throw. */
    public LogDirectoryOffline goOffline(String reason, Throwable cause) {
        LogDirectoryOffline failure = new LogDirectoryOffline(directory, reason, cause);
        if (offline == null) {
            LOGGER.error("{}", failure.getMessage(), cause);
        }
        wentOffline(failure);
        return requireNonNull(offline);
    }

    /** Takes the directory offline after another shard has done so and logged the reason. */
    public void wentOffline(LogDirectoryOffline reason) {
        if (!flushFailed && isFailureOfFlush(reason)) {
            flushFailed = true;
            onFlushFailed.accept(reason);
        }
        if (offline == null) {
            offline = reason;
            onOffline.accept(reason);
        }
    }

    private static boolean isFailureOfFlush(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof DiskException failure && failure.kind() == DiskException.Kind.FLUSH_FAILED) {
                return true;
            }
        }
        return false;
    }
}
