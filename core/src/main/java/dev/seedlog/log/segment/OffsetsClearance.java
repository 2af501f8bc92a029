package dev.seedlog.log.segment;

/**
 * Tracks whether a segment with offset gaps has been verified recently enough to be served to followers. If a batch's
 * base offset is corrupted to a value inside a gap, the batch CRC still matches and the offsets are still in order.
 * Only a checksum over all base offsets in the segment reveals the corruption. The first follower fetch therefore waits
 * for a full verification, which stays valid as long as followers keep reading.
 */
public final class OffsetsClearance {

    private static final long MAX_IDLE_NANOS = 60_000_000_000L;

    private boolean requested;
    private boolean granted;
    private long usedNanos;

    /** Whether a follower may read now. If not, the caller must have the segment verified. */
    public boolean tryUse(long nowNanos) {
        granted &= nowNanos - usedNanos <= MAX_IDLE_NANOS;
        requested = !granted;
        usedNanos = nowNanos;
        return granted;
    }

    /**
     * Called after the entire segment is verified and any corruption recorded. Returns whether a follower is waiting.
     */
    public boolean onVerified() {
        boolean wasRequested = requested;
        granted |= requested;
        requested = false;
        return wasRequested;
    }
}
