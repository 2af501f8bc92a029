package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/** Receives the result of an asynchronous disk operation, in the disk phase of a later turn of the same shard. */
@FunctionalInterface
public interface DiskDone {

    /**
     * The operation has ended.
     *
     * @param failure null if it succeeded
     */
    void onDone(@Nullable DiskException failure);
}
