package dev.seedlog.replica.follower;

import java.util.EnumSet;
import java.util.Set;

/** The state of a followed partition in one leader epoch. */
enum PartitionFetchState {
    /** Fetches from the log end offset. The leader may report that the log diverges. */
    FETCHING,
    /** Waits until a truncation, or the permission for gaps, is durable. */
    TRUNCATING,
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
            case FETCHING -> EnumSet.of(TRUNCATING, LOCATING, BACKING_OFF, FAILED);
            case TRUNCATING -> EnumSet.of(FETCHING, FAILED);
            case LOCATING -> EnumSet.of(FETCHING, TRUNCATING, BACKING_OFF, FAILED);
            case BACKING_OFF -> EnumSet.of(FETCHING, FAILED);
            case FAILED -> EnumSet.noneOf(PartitionFetchState.class);
        };
    }
}
