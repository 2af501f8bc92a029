package dev.seedlog.histories.register;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A register operation that took effect or may have taken effect.
 *
 * @param client the name of the client that issued the operation
 * @param kind the kind of operation
 * @param read the expected value of a read or compare-and-set
 * @param written the value after the operation
 * @param invokedAt the history index at which the operation was invoked
 * @param returnedAt the history index at which the operation completed, or {@link #NEVER} if the outcome is unknown
 */
record Access(String client, Kind kind, long read, long written, long invokedAt, long returnedAt) {

    /** The kind of an operation. */
    enum Kind {
        /** Reads the value. */
        READ,
        /** Writes a value. */
        WRITE,
        /** Replaces the expected value. */
        CAS,
        /** Reads an empty register. */
        READ_NOTHING
    }

    /** The operation may take effect at any time, or not at all. */
    static final long NEVER = Long.MAX_VALUE;

    /** The operations of the history before an entry. Those that are open there have an unknown outcome. */
    static List<Access> before(long index, List<Access> accesses) {
        List<Access> prefix = new ArrayList<>();
        for (Access each : accesses) {
            if (each.returnedAt < index) {
                prefix.add(each);
            } else if (each.invokedAt < index && each.writes()) {
                prefix.add(new Access(each.client, each.kind, each.read, each.written, each.invokedAt, NEVER));
            }
        }
        return prefix;
    }

    /** The value that a read or compare-and-set needs; null for an empty register. */
    @Nullable Long valueBefore() {
        return kind == Kind.READ_NOTHING ? null : read;
    }

    /** The value that it leaves; null for an empty register. */
    @Nullable Long valueAfter() {
        return kind == Kind.READ_NOTHING ? null : written;
    }

    boolean writes() {
        return kind == Kind.WRITE || kind == Kind.CAS;
    }

    boolean isCertain() {
        return returnedAt != NEVER;
    }
}
