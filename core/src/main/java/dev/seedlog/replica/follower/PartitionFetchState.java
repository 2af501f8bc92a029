package dev.seedlog.replica.follower;

import java.util.EnumSet;
import java.util.Set;

/**
 * A follower's fetch state for one partition and leader epoch. In every state except FETCHING and FAILED, the partition
 * is waiting for something before it can fetch again.
 */
enum PartitionFetchState {
    /** Fetches from the log end offset, or for a repair. The leader may report that the log diverges. */
    FETCHING,
    /** Waits until the log reports that all its truncations are durable. */
    TRUNCATING,
    /** Waits until the log has durably recorded that offset gaps are expected. The batches are then fetched again. */
    ALLOWING_GAPS,
    /** Waits until the log is durably empty. It then starts with a fetched batch that overlapped the old log end. */
    RESTARTING_AT_BATCH,
    /** Waits until the log is durably empty. It then starts after the uploaded records, with their producer state. */
    RESTARTING_AT_SNAPSHOT,
    /**
     * Waits until the producer snapshot is durable. A broker that restarted with records but no snapshot would not
     * notice that producer state was missing. The next state is TRUNCATING, which ends immediately unless another
     * truncation has started.
     */
    INSTALLING_PRODUCERS,
    /**
     * The fetch offset may be out of the leader's range. The follower requests the leader's log end offset, and then
     * the leader's log start offset. With tiered storage, the object store determines the offset at which this log
     * restarts.
     */
    LOCATING,
    /** Waits to retry after a partition-level error. */
    BACKING_OFF,
    /** Stopped for this epoch, because the leader has a later epoch or the log is unusable. */
    FAILED;

    /** The states that may follow this one. */
    Set<PartitionFetchState> next() {
        return switch (this) {
            case FETCHING -> EnumSet.of(TRUNCATING, ALLOWING_GAPS, RESTARTING_AT_BATCH, LOCATING, BACKING_OFF, FAILED);
            case TRUNCATING, ALLOWING_GAPS, RESTARTING_AT_BATCH, BACKING_OFF -> EnumSet.of(FETCHING, FAILED);
            case RESTARTING_AT_SNAPSHOT -> EnumSet.of(INSTALLING_PRODUCERS, FAILED);
            case INSTALLING_PRODUCERS -> EnumSet.of(TRUNCATING, FAILED);
            case LOCATING -> EnumSet.of(FETCHING, TRUNCATING, RESTARTING_AT_SNAPSHOT, BACKING_OFF, FAILED);
            case FAILED -> EnumSet.noneOf(PartitionFetchState.class);
        };
    }

    /** Whether this state waits only for local disk I/O, so that fetching will resume soon. */
    boolean isWaitingForDisk() {
        return switch (this) {
            case TRUNCATING, ALLOWING_GAPS, RESTARTING_AT_BATCH, RESTARTING_AT_SNAPSHOT, INSTALLING_PRODUCERS -> true;
            case FETCHING, LOCATING, BACKING_OFF, FAILED -> false;
        };
    }
}
