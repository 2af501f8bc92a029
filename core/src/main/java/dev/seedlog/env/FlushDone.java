package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/**
 * Receives the result of a file flush. The callback runs on the requesting shard, in the disk phase of a later event
 * loop iteration.
 */
@FunctionalInterface
public interface FlushDone {

    /**
     * The flush has ended. It covers the writes before it was requested. If the file was truncated since, which the
     * generation shows, the result is void.
     *
     * @param truncationGeneration the file's generation when the flush was requested
     * @param endPosition the file's size when the flush was requested
     * @param failure null if the bytes are durable; otherwise their state is unknown, and no later flush of the file
     *     can be trusted
     */
    void onFlushed(long truncationGeneration, long endPosition, @Nullable DiskException failure);
}
