package dev.seedlog.replica.lookup;

/**
 * The result of an offset lookup.
 *
 * @param offset the offset; -1 if there is none
 * @param timestampMs the record's timestamp; -1 if the lookup was not by timestamp
 * @param leaderEpoch the record's leader epoch; -1 if unknown
 */
public record OffsetFound(long offset, long timestampMs, int leaderEpoch) {

    /** No such offset. */
    public static final OffsetFound NOTHING = new OffsetFound(-1, -1, -1);
}
