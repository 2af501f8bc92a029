package dev.seedlog.tier;

import dev.seedlog.tier.bucket.PartitionManifest;

/** What a replica remembers about a tiered partition's log start offset, even while no manifest is loaded. */
final class StartOffsets {
    private long lastSeen;
    private long deletedBelow;

    /**
     * The log start offset most recently seen in the claimed manifest or reported by a leader. This value never
     * justifies deleting records.
     */
    long lastSeen() {
        return lastSeen;
    }

    /** The offset below which records are deleted according to the last manifest this leader wrote; 0 on a follower. */
    long deletedBelow() {
        return deletedBelow;
    }

    void onClaimed(PartitionManifest manifest) {
        lastSeen = manifest.segments().startOffset();
        deletedBelow = manifest.deletedBelow();
    }

    void onReportedByLeader(long startOffset) {
        lastSeen = startOffset;
    }

    void onResigned() {
        deletedBelow = 0;
    }
}
