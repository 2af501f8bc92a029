package dev.seedlog.log;

import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.ArrayList;
import java.util.List;

/** The pending writes of a shard's logs in one log directory. Each log writes once, at the end of the turn. */
public final class TurnWrites {

    private final List<Runnable> pending = new ArrayList<>();
    private final List<Runnable> writing = new ArrayList<>();

    /** Runs {@code write} at the end of the turn. */
    void add(Runnable write) {
        pending.add(write);
    }

    /**
     * Writes the queued batches of the turn. If a log's directory fails, the log drops its queue, and the directory's
     * listener is notified. The other logs are still written.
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
            // The log has dropped its queue, and the directory's listener knows.
        }
    }
}
