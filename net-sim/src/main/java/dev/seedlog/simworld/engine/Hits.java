package dev.seedlog.simworld.engine;

/**
 * Counts how often injected faults actually affected a program, because a fault without any effect tests nothing. For
 * example, a blocked link counts only if it delays data, and a full disk counts if a write fails.
 */
public final class Hits {

    /** The fault effects that are counted. */
    public enum Kind {
        /** Input or a timer was delayed by a pause. */
        LATE_AFTER_PAUSE,
        /** A program read a clock after its drift had started. */
        DRIFTED,
        /** A program read the wall clock after it had jumped forward. */
        WALL_FORWARD,
        /** A program read the wall clock after it had jumped back. */
        WALL_BACK,
        /** Something waited at a blocked link. */
        CLOGGED,
        /** Something waited, or could not connect, because of a network partition. */
        PARTITIONED,
        /** The same in one direction. */
        ONE_WAY,
        /** An open connection was reset. */
        RESET,
        /** Bytes were sent on a half-open connection. */
        HALF_OPEN,
        /** A connection to a listening port was refused. */
        REFUSED,
        /** Bytes waited because of a slow link. */
        DEGRADED,
        /** Bytes waited because of a random slow period of a link. */
        SLOW_PERIOD,
        /** Bytes were sent in a small piece. */
        CHUNKED,
        /** A flush or prefetch was slow. */
        SLOW_FLUSH,
        /** A flush or prefetch was blocked. */
        STUCK_FLUSH,
        /** An operation waited for a frozen device. */
        FROZEN,
        /** A read failed. */
        FAILED_READ,
        /** A write failed. */
        FAILED_WRITE,
        /** A flush failed. */
        FAILED_FLUSH,
        /** A write to the full disk failed, or a program measured a disk that another one has filled. */
        DISK_FULL,
        /** A write was misdirected. */
        MISDIRECTED,
        /** A program read a flipped bit, or met a bad sector. */
        BIT_ROT,
        /** A request to the object store failed. */
        STORE_FAILED,
        /** A request to the object store was late, or its response was lost. */
        STORE_DELAYED,
        /** The object store returned other bytes than it has. */
        STORE_MISREAD,
        /** A request went to another object store than that of the world. */
        STORE_MISTAKEN,
        /** A DNS lookup was delayed or failed. */
        DNS_OUTAGE
    }

    private final long[] counts = new long[Kind.values().length];

    Hits() {
    }

    public void hit(Kind kind) {
        counts[kind.ordinal()]++;
    }

    /** The number of effects of a kind. */
    public long count(Kind kind) {
        return counts[kind.ordinal()];
    }
}
