package dev.seedlog.log;

import dev.seedlog.base.Nanos;

/**
 * Gives background tasks access to retention, compaction and producer expiration.
 *
 * <p>Call {@link PartitionLog#cleanup} for each use: the instance changes when the log moves to another log directory.
 */
public final class LogCleanup {

    private final LogStorage storage;
    private final LogState log;

    LogCleanup(LogStorage storage) {
        this.storage = storage;
        this.log = storage.state;
    }

    /**
     * Applies retention by time and size. The log start offset advances immediately, and files are deleted later.
     *
     * @return the number of segments that will be deleted
     */
    public int applyRetention() {
        return storage.retention.apply();
    }

    /** Deletes the segments whose records are all below the log start offset, even the active segment. */
    public void deleteBelowLogStart() {
        storage.retention.deleteBelowStart();
    }

    /** Removes idempotent producers that have been idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        // An idle producer is forgotten after producer.id.expiration.ms.
        log.producers.expire(log.context.clock().nanoTime(), Nanos.ofMillis(log.config.producerIdExpirationMs()));
    }

    /**
     * Sets whether all replicas are in sync. Tombstones and transaction markers expire only while they are. A replica
     * that missed a tombstone would keep the deleted key, and a replica that missed an abort marker would treat the
     * aborted records as part of a later transaction.
     */
    public void setFullyReplicated(boolean areAllInSync) {
        log.isFullyReplicated = areAllInSync;
    }

    /** The log cleaner's interface to this log. Valid until the log moves to another log directory. */
    public CompactableLog forCompaction() {
        return storage.compactable;
    }
}
