package dev.seedlog.share;

import org.jspecify.annotations.Nullable;

/** A record of {@code __share_group_state}. The state of a share partition is its last snapshot plus later updates. */
public sealed interface ShareRecord {

    SharePartitionKey key();

    /** The user who is charged for the group's state from this record on; null if unchanged or unknown. */
    default @Nullable String user() {
        return null;
    }

    /**
     * The complete state of a share partition.
     *
     * @param snapshotEpoch counts the snapshots of the key
     * @param createTimestampMs the time at which the state last changed, as far as snapshots show it
     */
    record Snapshot(SharePartitionKey key, int snapshotEpoch, ShareState state, long createTimestampMs,
            long writeTimestampMs, @Nullable String user) implements ShareRecord {
    }

    /** An incremental change on top of the snapshot with the given epoch. */
    record Update(SharePartitionKey key, int snapshotEpoch, ShareState change, @Nullable String user)
            implements ShareRecord {
    }

    /** Deletes the state of a share partition. */
    record Tombstone(SharePartitionKey key) implements ShareRecord {
    }
}
