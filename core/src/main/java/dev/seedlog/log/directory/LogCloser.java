package dev.seedlog.log.directory;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.scrub.SegmentRestore;
import java.util.ArrayDeque;
import java.util.Collection;

/** Flushes and closes a shard's logs in one log directory during a clean shutdown, with bounded concurrency. */
final class LogCloser {

    private static final int IMMEDIATE = 64;

    private final ArrayDeque<PartitionLog> left;
    private final Runnable onClosed;
    private int closing = 1;
    private int mayClose;
    private boolean looping;

    /**
     * Starts to close the logs. {@code onClosed} is called once, when all are closed, but not if the directory goes
     * offline meanwhile.
     */
    static void begin(Collection<PartitionLog> logs, Runnable onClosed) {
        LogCloser closing = new LogCloser(logs, onClosed);
        closing.closeMore(IMMEDIATE);
        closing.oneClosed();
    }

    private LogCloser(Collection<PartitionLog> logs, Runnable onClosed) {
        this.left = new ArrayDeque<>(logs);
        this.onClosed = onClosed;
    }

    /**
     * Starts closing {@code count} more logs. A log can close synchronously, so this method guards against recursion.
     */
    private void closeMore(int count) {
        mayClose += count;
        if (looping) {
            return;
        }
        looping = true;
        for (; mayClose > 0 && !left.isEmpty(); mayClose--) {
            PartitionLog log = left.removeFirst();
            closing++;
            SegmentRestore.beforeClose(log.storage());
            log.closeCleanly(() -> {
                closeMore(1);
                oneClosed();
            });
        }
        looping = false;
    }

    private void oneClosed() {
        if (--closing == 0) {
            onClosed.run();
        }
    }
}
