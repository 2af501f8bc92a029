package dev.seedlog.server.quota;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TokenBucket;
import dev.seedlog.metadata.security.QuotaKey;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentRate;

/** The combined usage of all clients that share one quota. */
final class QuotaUsage {

    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final UsageId id;
    private final TokenBucket bucket;
    private final RecentRate rate;
    private double unreported;
    private int throttleTimeMs;
    /** The expected usage of the next deferred write. */
    private double deferredAmount;
    /** The time at which a waiting deferred write starts, even if the client has used up the quota again. */
    private long deferredUntilNanos = NOT_WAITING;

    QuotaUsage(UsageId id, TokenBucket bucket, RecentRate rate) {
        this.id = id;
        this.bucket = bucket;
        this.rate = rate;
    }

    UsageId id() {
        return id;
    }

    TokenBucket bucket() {
        return bucket;
    }

    /** Whether it is as good as a new one, and nothing was used recently. */
    boolean isIdle(long nowNanos) {
        return bucket.isFull(nowNanos) && rate.perSecond(nowNanos) == 0;
    }

    /**
     * Adds usage of this shard, which the others do not know yet.
     *
     * @return whether they knew all before
     */
    boolean add(long nowNanos, double amount) {
        bucket.take(nowNanos, amount);
        rate.add(nowNanos, amount);
        boolean allReported = unreported == 0;
        unreported += amount;
        return allReported;
    }

    /** Returns what the other shards do not know yet, and counts it as reported. */
    double takeUnreported() {
        double taken = unreported;
        unreported = 0;
        return taken;
    }

    /**
     * The delay for a deferred write. The write waits until the quota covers its expected usage, so a backlog of writes
     * does not keep the client's own requests throttled. Later usage does not extend the wait, so the client's requests
     * cannot starve the write either.
     */
    long deferredDelayNanos(long nowNanos) {
        long owedNanos = Nanos.ofMillis(TokenBucket.toMillis(bucket.nanosOwedAfter(nowNanos, deferredAmount)));
        deferredUntilNanos = Math.min(deferredUntilNanos, bucket.isFull(nowNanos) ? nowNanos : nowNanos + owedNanos);
        return Math.max(0, deferredUntilNanos - nowNanos);
    }

    void onDeferredWrite(double amount) {
        deferredAmount = amount;
        deferredUntilNanos = NOT_WAITING;
    }

    /** The throttle time in the last response. */
    void throttled(int timeMs) {
        throttleTimeMs = timeMs;
    }

    /** Reports the usage by the clients of this shard. */
    void report(MetricReport report, long nowNanos) {
        String type = switch (id.key()) {
            case PRODUCER_BYTE_RATE -> "Produce";
            case CONSUMER_BYTE_RATE -> "Fetch";
            default -> "Request";
        };
        String used = id.key() == QuotaKey.REQUEST_PERCENTAGE ? "request-time" : "byte-rate";
        report.gauge(name(type, used), rate.perSecond(nowNanos), MetricValue.Merge.SUM);
        report.gauge(name(type, "throttle-time"), throttleTimeMs, MetricValue.Merge.MAX);
    }

    /** Like Kafka's beans, it has the tags of what the quota names. */
    private MetricName name(String type, String attribute) {
        return MetricName.attribute("kafka.server", type, attribute).ofClients(id.user(), id.clientId());
    }
}
