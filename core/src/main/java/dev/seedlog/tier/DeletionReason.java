package dev.seedlog.tier;

import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.SegmentName;
import org.jspecify.annotations.Nullable;

/** The reasons for which a segment's object may go while its topic exists. Each is a recorded fact with a bound. */
public enum DeletionReason {
    /** Tiering was turned off after the leader epoch of the upload. */
    TURNED_OFF,
    /** Retention or DeleteRecords has passed the segment's end. */
    BELOW_START,
    /** Listed segments have the same records. */
    DUPLICATE;

    /** The reason for a segment; null if it must stay. */
    public static @Nullable DeletionReason of(SegmentName name, PartitionManifest manifest, int turnOffEpoch) {
        if (manifest.segments().lists(name) || name.leaderEpoch() > manifest.leaderEpoch()) {
            return null;
        } else if (name.leaderEpoch() < turnOffEpoch) {
            return TURNED_OFF;
        } else if (name.endOffset() <= manifest.deletedBelow() && !manifest.setsAside(name)) {
            return BELOW_START;
        }
        return manifest.covers(name) ? DUPLICATE : null;
    }
}
