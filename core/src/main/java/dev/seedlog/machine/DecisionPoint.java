package dev.seedlog.machine;

/**
 * The time and log position of a decision.
 *
 * @param leaderEpoch the leader epoch of the machine's partition
 * @param nextOffset the offset of the decision's first record
 * @param highWatermark the high watermark
 * @param nowNanos the monotonic clock, for deadlines
 * @param epochMillis the wall clock, for timestamps
 * @param request the id of the request, to defer its response; {@link #NO_REQUEST} without a client
 */
public record DecisionPoint(int leaderEpoch, long nextOffset, long highWatermark, long nowNanos, long epochMillis,
        long request) {

    /** The decision has no client. */
    public static final long NO_REQUEST = 0;
}
