package dev.seedlog.env;

import java.util.function.LongSupplier;

/** Hooks through which the simulator checks that the memory and the work of client requests are bounded. */
public interface LoadProbes {

    /** Reports nothing, as in production. */
    LoadProbes NONE = new LoadProbes() {
    };

    /**
     * A memory budget was enforced. This is reported once a second while it has work.
     *
     * @param excessBytes the memory above the limit; negative below it
     * @param leakedBytes the memory that is charged for requests on connections that have none
     */
    default void memoryChecked(long excessBytes, long leakedBytes) {
        // Only the simulator checks the accounts.
    }

    /** The memory that queued work retains in one budget has changed by {@code moreBytes}, to {@code totalBytes}. */
    default void retainedMemoryChanged(long moreBytes, long totalBytes) {
        // Only the simulator looks for leaks.
    }

    /**
     * An event loop iteration has returned its released request buffers to their pool.
     *
     * @param usedBytes the size of the buffers that are still in use, according to the pool
     * @param retainedBytes the memory that the budget charges for queued work
     * @param connectionBytes adds up the buffers that are charged to open connections
     */
    default void buffersRecycled(long usedBytes, long retainedBytes, LongSupplier connectionBytes) {
        // Only the simulator compares the pool with the accounts.
    }

    /**
     * A client connection's request has begun to wait.
     *
     * @param server identifies the connections that one event loop serves
     * @param lane identifies the request's queue on that event loop, and is compared with {@code equals}
     */
    default void requestQueued(Object connection, Object server, Object lane) {
        // Only the simulator checks the order of requests.
    }

    /** A client connection's request starts, whether or not it has waited. */
    default void requestStarted(Object connection, Object server, Object lane) {
        // Only the simulator checks the order of requests.
    }

    /** A connection was closed while its request waited. */
    default void requestDropped(Object connection) {
        // Only the simulator checks the order of requests.
    }

    /** A request is waiting, although no other shard is congested. This is reported once a second. */
    default void requestStillQueued(Object connection) {
        // Only the simulator checks what requests wait for.
    }

    /** A control loop iteration has ended, in which this number of client requests from shards were started. */
    default void controlRequestsStarted(int count) {
        // Only the simulator checks the scheduler.
    }
}
