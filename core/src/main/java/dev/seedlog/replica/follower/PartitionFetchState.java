package dev.seedlog.replica.follower;

import java.util.EnumSet;
import java.util.Set;

/** The state of a followed partition in one leader epoch. Each state between the first and the last is one wait. */
enum PartitionFetchState {
    /** Fetches from the log end offset, or for a repair. The leader may report that the log diverges. */
    FETCHING,
    /** Waits until the log reports that all its truncations are durable. */
    TRUNCATING,
    /** Waits until the permission for the leader's gaps is durable. The batches are then fetched again. */
    ALLOWING_GAPS,
    /** Waits until the log is durably empty. It then starts with a fetched batch that has overlapped its end. */
    RESTARTING_AT_BATCH,
    /** Waits until the log is durably empty. It then starts after the uploaded records, with their producers. */
    RESTARTING_AT_SNAPSHOT,
    /**
     * Waits until the snapshot of those producers is durable. With a record but without the snapshot, a restarted
     * broker would not notice what it lacks. TRUNCATING follows, and ends at once unless another truncation has begun.
     */
    INSTALLING_PRODUCERS,
    /**
     * The log end offset is out of the leader's range. Asks for the end, and then for the start of the leader's log.
     * With tiered storage, the object store has the offset at which this log starts again.
     */
    LOCATING,
    /** Waits after an error of this partition. */
    BACKING_OFF,
    /** Stopped for this epoch: the leader has a later one, or the log is unusable. */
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

    /** Whether the local disk ends this wait, so that the partition will soon be fetched again. */
    boolean isWaitingForDisk() {
        return switch (this) {
            case TRUNCATING, ALLOWING_GAPS, RESTARTING_AT_BATCH, RESTARTING_AT_SNAPSHOT, INSTALLING_PRODUCERS -> true;
            case FETCHING, LOCATING, BACKING_OFF, FAILED -> false;
        };
    }
}
