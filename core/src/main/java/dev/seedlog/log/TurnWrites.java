package dev.seedlog.log;

import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the pending writes of a shard's logs in one log directory, so that each log performs a single write at the
 * end of the event loop iteration (turn).
 */
public final class TurnWrites {

    private final List<Runnable> pending = new ArrayList<>();
    private final List<Runnable> writing = new ArrayList<>();

    /** Schedules {@code write} for the end of the event loop iteration. */
    void add(Runnable write) {
        pending.add(write);
    }

    /**
     * Writes all batches queued in this iteration. If a write fails, that log drops its queue and the log directory's
     * failure listener is notified. The remaining logs are still processed.
     */
    public void writeAll() {
        if (pending.isEmpty()) {
            return;
        }
        writing.addAll(pending);
        pending.clear();
        try {
            for (int i = 0; i < writing.size(); i++) {
                writeOne(writing.get(i));
            }
        } finally {
            writing.clear();
        }
    }

    private static void writeOne(Runnable write) {
        try {
            write.run();
        } catch (LogDirectoryOffline e) {
            // The log has dropped its queue, and the failure listener has been notified.
        }
    }
}
