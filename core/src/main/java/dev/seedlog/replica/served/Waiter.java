package dev.seedlog.replica.served;

import dev.seedlog.wire.ErrorCode;

/** A delayed request, such as a fetch, that is waiting for a change in one or more partitions. */
public interface Waiter {

    /** An offset of the partition has changed. */
    void moved(ServedPartition partition);

    /**
     * The leader epoch has ended. A request that reads the partition again gets the error then, so it may ignore this
     * call.
     */
    default void aborted(ServedPartition partition, ErrorCode why) {
        moved(partition);
    }

    /** Whether the request is complete and can be removed. */
    boolean done();
}
