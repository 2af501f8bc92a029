package dev.seedlog.simworld.engine;

/** The faults that can be injected into a request to the {@code SimObjectStore}. */
public enum StoreFault {
    /** The request or its response is delayed, possibly beyond the timeout. */
    DELAY,
    /** The request fails with THROTTLED. */
    THROTTLING,
    /** The request has no effect, and fails with UNAVAILABLE: immediately or at its timeout. */
    OUTAGE,
    /** The request takes effect, and fails with UNAVAILABLE at its timeout. */
    LOST_RESPONSE,
    /** A write takes effect after its timeout. Its condition is evaluated then. */
    LATE_WRITE,
    /** The response to a get has a flipped bit. The object stays intact. */
    FLIPPED_BIT,
    /** The response to a get is truncated. The object stays intact. */
    SHORT_READ,
    /** A put or a part fails with REJECTED. Reads and deletes work. */
    FULL,
    /** The request fails with REJECTED, as for a missing bucket or a wrong key. */
    REJECTION,
    /** A put takes effect although its condition does not hold. */
    IGNORED_CONDITION;

    public Hits.Kind effect() {
        return switch (this) {
            case DELAY, LOST_RESPONSE, LATE_WRITE -> Hits.Kind.STORE_DELAYED;
            case FLIPPED_BIT, SHORT_READ -> Hits.Kind.STORE_MISREAD;
            default -> Hits.Kind.STORE_FAILED;
        };
    }
}
