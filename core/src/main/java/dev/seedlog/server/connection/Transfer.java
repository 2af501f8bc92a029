package dev.seedlog.server.connection;

import dev.seedlog.base.Nanos;

/**
 * Detects stalls while a request is being received or responses are being sent. Progress is recorded only after another
 * 1/32 of the data has been transferred, so a peer cannot keep a large transfer alive by trickling single bytes.
 */
final class Transfer {

    private static final int STEPS = 32;
    private static final long STALLED_NANOS = Nanos.ofSeconds(1);

    private long leftBytes;
    private long stepBytes;
    private long movedBytes;
    private long advancedNanos;

    /** Sets the bytes that are still to be moved; 0 ends the transfer. */
    void update(long newLeftBytes, long nowNanos) {
        if (leftBytes == 0) {
            stepBytes = 0;
            restart(nowNanos);
        }
        stepBytes = Math.max(stepBytes, newLeftBytes / STEPS);
        if (newLeftBytes < leftBytes) {
            movedBytes += leftBytes - newLeftBytes;
            if (movedBytes >= stepBytes) {
                restart(nowNanos);
            }
        }
        leftBytes = newLeftBytes;
    }

    /** Measures the time from now on, because the peer is not to blame for the time before. */
    void restart(long nowNanos) {
        movedBytes = 0;
        advancedNanos = nowNanos;
    }

    boolean isActive() {
        return leftBytes > 0;
    }

    /** Whether the transfer has advanced within the last second. */
    boolean isMoving(long nowNanos) {
        return isActive() && nowNanos - advancedNanos < STALLED_NANOS;
    }

    /** Whether the transfer has not advanced for so long. */
    boolean hasTimedOut(long nowNanos, long timeoutMs) {
        return isActive() && nowNanos - advancedNanos >= Nanos.ofMillis(timeoutMs);
    }
}
