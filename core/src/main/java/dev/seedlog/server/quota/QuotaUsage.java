package dev.seedlog.server.quota;

import dev.seedlog.base.TokenBucket;
import dev.seedlog.metadata.QuotaKey;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentRate;

/** The combined usage of all clients that share one quota. */
final class QuotaUsage {

    private final UsageId id;
    private final TokenBucket bucket;
    private final RecentRate rate;
    private double unreported;
    private int throttleTimeMs;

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
