package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/**
 * Receives the result of an asynchronous disk operation. The callback runs on the requesting shard, in the disk phase
 * of a later event loop iteration.
 */
@FunctionalInterface
public interface DiskDone {

    /**
     * The operation has ended.
     *
     * @param failure null if it succeeded
     */
    void onDone(@Nullable DiskException failure);
}
