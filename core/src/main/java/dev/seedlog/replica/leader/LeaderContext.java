package dev.seedlog.replica.leader;

import dev.seedlog.env.Clock;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.replica.metrics.IsrMeters;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import java.util.function.Consumer;

/**
 * The objects that all partition leaders of a shard share.
 *
 * @param brokerId this broker
 * @param clock the shard's clock
 * @param appender appends produced batches to the leaders' logs
 * @param isrChanges counts ISR changes
 * @param brokers the registrations of other brokers
 * @param lagNanos {@code replica.lag.time.max.ms}
 * @param proposals sends ISR changes to the controller
 * @param sending throttles replication traffic to followers
 * @param moved called when the high watermark of a log has advanced; waiting requests are checked at the end of the
 *     event loop iteration
 */
public record LeaderContext(int brokerId, Clock clock, LeaderAppender appender, IsrMeters isrChanges,
        BrokerRegistrations brokers, long lagNanos,
        IsrProposals proposals, ReplicationThrottle sending, Consumer<PartitionLog> moved) {

    long nowNanos() {
        return clock.nanoTime();
    }
}
