package dev.seedlog.replica.follower;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import java.util.Map;
import java.util.Set;

/**
 * Excludes throttled partitions from a follower's Fetch requests while the replication throttle rate is exceeded
 * (KIP-73). A partition is never excluded while this follower is in its ISR, because that would delay acks=all
 * producers.
 */
final class FollowerThrottle {

    private final ReplicationThrottle throttle;
    private final Timer over;
    private boolean holding;

    FollowerThrottle(ReplicationThrottle throttle, Timers timers) {
        this.throttle = throttle;
        // The timer only wakes the event loop, which checks the throttle again and sends a fetch.
        this.over = timers.create("follower throttle", () -> {});
    }

    /**
     * Updates which partitions the throttle excludes from the next fetch. Partitions whose status changes are added to
     * {@code changed}.
     */
    void holdBack(Map<PartitionKey, FollowedPartition> partitions, Set<PartitionKey> changed) {
        boolean exceeded = throttle.isExceeded();
        if (!exceeded && !holding) {
            return;
        }
        holding = false;
        partitions.forEach((key, partition) -> {
            boolean hold = exceeded && throttle.isThrottled(partition.log().partition(), partition.isInSync());
            holding |= hold;
            if (hold != partition.isThrottled()) {
                partition.setThrottled(hold);
                changed.add(key);
            }
        });
        if (holding) {
            over.startIn(throttle.waitNanos());
        }
    }

    /** Counts fetched records. */
    void took(FollowedPartition partition, int sizeBytes) {
        throttle.took(partition.log().partition(), sizeBytes, partition.isInSync());
    }

    void stop() {
        over.stop();
    }
}
