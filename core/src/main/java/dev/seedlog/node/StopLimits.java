package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;

/**
 * The times that a stopping node waits for others: first to hand over its partitions, then for a leader of the quorum.
 *
 * <p>The last node of a cluster waits in vain both times, and cannot tell that from a failover. Docker kills it ten
 * seconds after SIGTERM. So both waits count from the signal. By default they end after seven seconds, and leave three
 * to flush the logs.
 */
final class StopLimits {

    private static final long MAX_QUORUM_NANOS = Nanos.ofSeconds(5);
    /** Enough for a leader to resign and to vote for its successor. */
    private static final long MIN_QUORUM_NANOS = Nanos.ofSeconds(1);

    private final Clock clock;
    private final BrokerTiming timing;
    private long beganNanos;

    StopLimits(Clock clock, BrokerTiming timing) {
        this.clock = clock;
        this.timing = timing;
    }

    /** Records that the stop begins now. */
    void begin() {
        beganNanos = clock.nanoTime();
    }

    /** The limit of the controlled shutdown: two thirds of {@code broker.session.timeout.ms}. */
    long partitionsNanos() {
        return Nanos.ofMillis(timing.sessionTimeoutMs() * 2 / 3);
    }

    /** The time that is left for the quorum. */
    long quorumNanos() {
        return Math.max(MIN_QUORUM_NANOS, MAX_QUORUM_NANOS - (clock.nanoTime() - beganNanos));
    }
}
