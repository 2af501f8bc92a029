package dev.seedlog.env;

/**
 * Tracks the space in the node's queue of unwritten audit events for changes. A user's usage is the size of the user's
 * queued events plus the user's reservations. All shards use the same backlog, and no method waits for the writer.
 */
public interface AuditBacklog {

    /** The backlog of a process that logs events without a queue, such as an embedded node. */
    AuditBacklog NONE = new AuditBacklog() {
        @Override
        public long capacityBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public long currentWriteNanos() {
            return 0;
        }

        @Override
        public boolean reserveIf(String user, long bytes, Condition condition) {
            return true;
        }

        @Override
        public void release(String user, long bytes) {
            // Nothing was reserved.
        }
    };

    /** Decides whether to make a reservation, given the usage before the reservation. */
    @FunctionalInterface
    interface Condition {
        /** Must not block or call the backlog. */
        boolean holds(long userBytes, long totalBytes);
    }

    /** The size of the queued events above which events are dropped. */
    long capacityBytes();

    /** How long the writer has been writing its current batch of events, or 0 if the writer is idle. */
    long currentWriteNanos();

    /** Atomically checks a condition and reserves space. Returns whether the condition held. */
    boolean reserveIf(String user, long bytes, Condition condition);

    /** Releases all or part of a reservation. */
    void release(String user, long bytes);
}
