package dev.seedlog.replica.served;

import dev.seedlog.wire.ErrorCode;

/** A delayed request, such as a fetch, that is waiting for a change in one or more partitions. */
public interface Waiter {

    /** An offset of the partition has changed. */
    void moved(ServedPartition partition);

    /**
     * Called when the leader epoch ends. A request that re-reads the partition gets the error from that read, and so
     * need not override this method.
     */
    default void aborted(ServedPartition partition, ErrorCode why) {
        moved(partition);
    }

    /** Whether the request is complete and can be removed. */
    boolean done();
}
