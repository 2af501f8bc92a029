package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;

/**
 * Limits how long a node waits for other nodes during shutdown: first to transfer partition leadership, and then for a
 * new quorum leader.
 *
 * <p>For the last running node of a cluster, both waits time out, because the node cannot distinguish that situation
 * from a failover in progress. Docker kills a container ten seconds after SIGTERM, so both timeouts are measured from
 * the signal. By default the waits end after seven seconds in total, leaving three seconds to flush the logs.
 */
final class ShutdownTimeouts {

    private static final long MAX_QUORUM_NANOS = Nanos.ofSeconds(5);
    /** Enough for a leader to resign and to vote for its successor. */
    private static final long MIN_QUORUM_NANOS = Nanos.ofSeconds(1);

    private final Clock clock;
    private final BrokerTiming timing;
    private long beganNanos;

    ShutdownTimeouts(Clock clock, BrokerTiming timing) {
        this.clock = clock;
        this.timing = timing;
    }

    /** Records the start time of the shutdown. */
    void begin() {
        beganNanos = clock.nanoTime();
    }

    /** The controlled shutdown timeout: two thirds of {@code broker.session.timeout.ms}. */
    long partitionsNanos() {
        return Nanos.ofMillis(timing.sessionTimeoutMs() * 2 / 3);
    }

    /** The remaining time to wait for a new quorum leader; at least one second. */
    long quorumNanos() {
        return Math.max(MIN_QUORUM_NANOS, MAX_QUORUM_NANOS - (clock.nanoTime() - beganNanos));
    }
}
