package dev.seedlog.log;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import org.jspecify.annotations.Nullable;

/**
 * The flushes that a step of a multi-step operation waits for. A failed flush takes the log directory offline, unless
 * the log was closed in the meantime, because the log's files may then have been deleted.
 */
public final class PendingFlushes {

    private final LogState log;
    private final String action;
    private final Runnable onAllDone;
    private int count;

    /**
     * @param action names the operation in error messages, for example "truncating"
     * @param onAllDone called in a later event loop phase when the last pending flush has completed or failed
     */
    public PendingFlushes(LogState log, String action, Runnable onAllDone) {
        this.log = log;
        this.action = action;
        this.onAllDone = onAllDone;
    }

    public void flush(DiskFile file) {
        count++;
        file.flush((generation, end, failure) -> onDone(failure));
    }

    /** Flushes the partition directory. */
    public void flushDirectory() {
        count++;
        log.context.disk().flushDirectory(log.directory(), this::onDone);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    private void onDone(@Nullable DiskException failure) {
        if (failure != null && !log.isClosed()) {
            log.context.health().fail(action + " " + log.directory(), failure);
        }
        if (--count == 0) {
            onAllDone.run();
        }
    }
}
