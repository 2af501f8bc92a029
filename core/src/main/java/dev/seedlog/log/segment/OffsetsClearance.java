package dev.seedlog.log.segment;

/**
 * Whether followers may read a segment with gaps. A wrong offset within a gap shows only in the checksum of the whole
 * segment, so the first follower waits for a verification. The result lasts while followers keep reading.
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

    /** The whole segment was verified, and its damage is known. Returns whether a follower waits for that. */
    public boolean onVerified() {
        boolean wasRequested = requested;
        granted |= requested;
        requested = false;
        return wasRequested;
    }
}
