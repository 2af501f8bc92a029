package dev.seedlog.real.disk;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A directory fsync that is shared by all requests made before it starts. Batching matters because one directory may
 * contain thousands of partition logs.
 */
final class DirectoryFlush {

    private final Path at;
    private final String directory;
    private final List<DiskDone> waiting = new ArrayList<>(1);
    private boolean isStarted;

    DirectoryFlush(Path at, String directory, DiskDone first) {
        this.at = at;
        this.directory = directory;
        waiting.add(first);
    }

    /**
     * Adds a request, on the shard.
     *
     * @return false if the flush has started, so that it may not cover the latest changes
     */
    synchronized boolean join(DiskDone done) {
        if (isStarted) {
            return false;
        }
        waiting.add(done);
        return true;
    }

    private synchronized void begin() {
        isStarted = true;
    }

    /**
     * Flushes the directory, on a helper thread.
     *
     * @return the error, if any
     */
    @Nullable DiskException run() {
        begin();
        try {
            Platform.flushDirectory(at);
            return null;
        } catch (IOException e) {
            return DiskErrors.ofFlush(directory, e);
        }
    }

    /** Reports the result to all, on the shard. */
    void complete(@Nullable DiskException failure) {
        for (DiskDone done : waiting) {
            done.onDone(failure);
        }
    }
}
