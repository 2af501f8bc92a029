package dev.seedlog.machine;

import dev.seedlog.env.Clock;

/**
 * The time and log position at which a controller or coordinator command is evaluated.
 *
 * @param leaderEpoch the leader epoch of the state machine's partition
 * @param nextOffset the offset of the first record that the command produces
 * @param highWatermark the high watermark
 * @param nowNanos the monotonic clock, for deadlines
 * @param epochMillis the time for timestamps; see {@link Clock#clusterMillis}
 * @param expiryMillis the time for deleting expired state; see {@link Clock#expiryMillis}
 * @param request the request id, which a later command or timer uses to send a deferred response; {@link #NO_REQUEST}
 *     if the evaluation was not triggered by a request
 */
public record DecisionPoint(int leaderEpoch, long nextOffset, long highWatermark, long nowNanos, long epochMillis,
        long expiryMillis, long request) {

    /** The decision has no client. */
    public static final long NO_REQUEST = 0;
}
