package dev.seedlog.replica.throttle;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.MetricReport;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate at which a shard sends or fetches the records of throttled replicas (KIP-73). There is one throttle
 * for each direction.
 *
 * <p>As in Kafka, traffic for in-sync replicas counts towards the rate limit but is never delayed, because producers
 * wait for those replicas. If that traffic uses up the limit, throttled out-of-sync replicas receive no records.
 */
public final class ReplicationThrottle {

    private final ByteBudget budget;
    private final Runnable onThrottled;
    private final Map<String, ThrottledPartitions> topics = new TreeMap<>();
    private long bytesPerSecond = Long.MAX_VALUE;
    private double share = 1;

    /**
     * Creates a throttle without limits.
     *
     * @param windows how many windows of unused quota can accumulate ({@code replication.quota.window.num}); the
     *     initial quota is one window
     * @param windowSeconds the length of a window ({@code replication.quota.window.size.seconds})
     * @param onThrottled called whenever a replica is throttled
     */
    public ReplicationThrottle(Clock clock, int windows, int windowSeconds, Runnable onThrottled) {
        this.budget = new ByteBudget(clock, windowSeconds, (double) windows * windowSeconds);
        this.onThrottled = onThrottled;
    }

    /** Sets the node-wide rate limit; {@link Long#MAX_VALUE} means unlimited. */
    public void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
        apportion();
    }

    /** Sets this shard's fraction of the node's rate, from 0 to 1. */
    public void share(double newShare) {
        share = newShare;
        apportion();
    }

    private void apportion() {
        budget.limit(topics.isEmpty() || bytesPerSecond == Long.MAX_VALUE
                ? ByteBudget.UNLIMITED : bytesPerSecond * share);
    }

    /**
     * Sets the throttled replicas of a topic.
     *
     * @param list the value of the topic's configuration
     */
    public void cover(String topic, @Nullable String list, int brokerId) {
        ThrottledPartitions partitions = list == null ? null : ThrottledPartitions.of(list, brokerId);
        if (partitions == null || partitions.isEmpty()) {
            topics.remove(topic);
        } else {
            topics.put(topic, partitions);
        }
        apportion();
    }

    /** Reports the rate of throttled replicas; see {@link ByteBudget#report}. */
    public void report(MetricReport report, String type) {
        budget.report(report, type);
    }

    /** The topics with throttled replicas. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics.keySet());
    }

    /** Whether a partition is throttled. */
    public boolean covers(String topic, int partition) {
        ThrottledPartitions partitions = topics.get(topic);
        return partitions != null && partitions.contains(partition);
    }

    /** Whether there is a limit and at least one throttled replica. */
    public boolean isLimited() {
        return budget.isLimited();
    }

    /** Whether the rate is exceeded. */
    public boolean isExceeded() {
        return budget.isExceeded();
    }

    /** The time until the rate is no longer exceeded. */
    public long waitNanos() {
        return budget.waitNanos();
    }

    /** Whether a replica has to wait while the rate is exceeded. */
    public boolean isThrottled(TopicPartition partition, boolean inSync) {
        boolean holds = !inSync && covers(partition.topic(), partition.partition());
        if (holds) {
            onThrottled.run();
        }
        return holds;
    }

    /** Counts the bytes that were sent or fetched for a replica. */
    public void took(TopicPartition partition, int sizeBytes, boolean inSync) {
        if (!covers(partition.topic(), partition.partition())) {
            return;
        }
        if (inSync) {
            budget.takeAnyway(sizeBytes);
        } else {
            budget.take(sizeBytes);
        }
    }
}
